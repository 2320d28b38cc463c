/// Provides the parts that the automatically laid out views share: shapes with fitted text, and the legend.
@NullMarked
package org.quorate.drawing.sketch;

import org.jspecify.annotations.NullMarked;
