/// How long operations typically take, and which ones reach their timeout.
@NullMarked
package org.quorate.analysis.operations;

import org.jspecify.annotations.NullMarked;
