/// Copies of objects, with their contents and references.
@NullMarked
package org.quorate.compose.copying;

import org.jspecify.annotations.NullMarked;
