/// The views of a design, and the switch between them.
@NullMarked
package org.quorate.app.view;

import org.jspecify.annotations.NullMarked;
