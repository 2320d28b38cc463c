/// Finds, proves and prices the changes that cure what goes wrong in a design. Start at [org.quorate.advice.Advisor].
@NullMarked
package org.quorate.advice;

import org.jspecify.annotations.NullMarked;
