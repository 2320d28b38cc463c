/// Buttons, icons and labels as every part of the window makes them.
@NullMarked
package org.quorate.app.widget.control;

import org.jspecify.annotations.NullMarked;
