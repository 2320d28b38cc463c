/// Draws the Cluster view as a display list, and finds what is at a point of it.
@NullMarked
package org.quorate.drawing.cluster;

import org.jspecify.annotations.NullMarked;
