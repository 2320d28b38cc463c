/// What a deletion or a change of role does to other objects, and the choices that it leaves.
@NullMarked
package org.quorate.compose.impact;

import org.jspecify.annotations.NullMarked;
