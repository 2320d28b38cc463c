/// The display list, with its fonts and colours.
@NullMarked
package org.quorate.drawing.shape;

import org.jspecify.annotations.NullMarked;
