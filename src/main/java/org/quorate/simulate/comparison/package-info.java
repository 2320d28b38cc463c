/// Compares what failures do to two designs. Start at [org.quorate.simulate.comparison.ResultComparison].
@NullMarked
package org.quorate.simulate.comparison;

import org.jspecify.annotations.NullMarked;
