/// Chooses, routes and draws lines.
@NullMarked
package org.quorate.drawing.link;

import org.jspecify.annotations.NullMarked;
