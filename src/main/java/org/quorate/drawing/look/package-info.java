/// Draws boxes.
@NullMarked
package org.quorate.drawing.look;

import org.jspecify.annotations.NullMarked;
