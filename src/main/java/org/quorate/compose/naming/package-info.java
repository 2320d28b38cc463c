/// Renames, and the values that follow from a name.
@NullMarked
package org.quorate.compose.naming;

import org.jspecify.annotations.NullMarked;
