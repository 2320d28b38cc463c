/// The changes that follow from an edit, in the same step.
@NullMarked
package org.quorate.compose.consequences;

import org.jspecify.annotations.NullMarked;
