/// The changes that may remove each kind of cause. [org.quorate.advice.cure.Cures] lists them; the advisor proves them.
@NullMarked
package org.quorate.advice.cure;

import org.jspecify.annotations.NullMarked;
