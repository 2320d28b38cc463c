/// Describes editable tables and their edits, without JavaFX.
@NullMarked
package org.quorate.compose.table;

import org.jspecify.annotations.NullMarked;
