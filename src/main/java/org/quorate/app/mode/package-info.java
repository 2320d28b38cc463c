/// The interface that modes present to the window. What-if, comparison, lessons and presentation each have a sub-package.
@NullMarked
package org.quorate.app.mode;

import org.jspecify.annotations.NullMarked;
