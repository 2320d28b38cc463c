/// Draws the Services view as a display list, and finds what is at a point of it.
@NullMarked
package org.quorate.drawing.services;

import org.jspecify.annotations.NullMarked;
