/// The configuration as Pacemaker acts on it, and which parts of it are known.
@NullMarked
package org.quorate.analysis.effective;

import org.jspecify.annotations.NullMarked;
