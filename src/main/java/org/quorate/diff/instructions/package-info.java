/// Tells an administrator how to get from one design to another. Start at [org.quorate.diff.instructions.Instructions].
@NullMarked
package org.quorate.diff.instructions;

import org.jspecify.annotations.NullMarked;
