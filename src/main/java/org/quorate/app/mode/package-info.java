/// The interface that what-if, comparison and lessons present to the window.
@NullMarked
package org.quorate.app.mode;

import org.jspecify.annotations.NullMarked;
