/// Lays out and draws the matrix of services and kinds of failure.
@NullMarked
package org.quorate.drawing.goals;

import org.jspecify.annotations.NullMarked;
