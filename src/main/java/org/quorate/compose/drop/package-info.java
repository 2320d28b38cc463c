/// The meaning of a palette item, a drop or a link.
@NullMarked
package org.quorate.compose.drop;

import org.jspecify.annotations.NullMarked;
