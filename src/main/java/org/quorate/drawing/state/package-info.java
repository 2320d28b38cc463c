/// The state of objects in a what-if or comparison.
@NullMarked
package org.quorate.drawing.state;

import org.jspecify.annotations.NullMarked;
