/// The questions that a deletion or a change of role asks.
@NullMarked
package org.quorate.app.dialog.impact;

import org.jspecify.annotations.NullMarked;
