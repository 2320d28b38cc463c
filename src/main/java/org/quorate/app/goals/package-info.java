/// Shows which service survives which kind of failure, and edits the goals.
@NullMarked
package org.quorate.app.goals;

import org.jspecify.annotations.NullMarked;
