/// The objects of a picture, and their positions at a zoom.
@NullMarked
package org.quorate.drawing.scene;

import org.jspecify.annotations.NullMarked;
