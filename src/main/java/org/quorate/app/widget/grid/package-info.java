/// Shows an editable table and handles its keys, clipboard and fill handle.
@NullMarked
package org.quorate.app.widget.grid;

import org.jspecify.annotations.NullMarked;
