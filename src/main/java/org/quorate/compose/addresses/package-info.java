/// Edits of addresses, and the numbering of a series.
@NullMarked
package org.quorate.compose.addresses;

import org.jspecify.annotations.NullMarked;
