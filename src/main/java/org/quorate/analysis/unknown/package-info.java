/// What the input does not specify, and the values that it may have.
@NullMarked
package org.quorate.analysis.unknown;

import org.jspecify.annotations.NullMarked;
