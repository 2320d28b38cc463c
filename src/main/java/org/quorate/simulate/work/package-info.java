/// The amount of work that simulations do.
@NullMarked
package org.quorate.simulate.work;

import org.jspecify.annotations.NullMarked;
