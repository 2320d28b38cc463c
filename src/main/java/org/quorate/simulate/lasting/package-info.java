/// Predicts what a resource that cannot start again, or cannot stop, does to other services.
@NullMarked
package org.quorate.simulate.lasting;

import org.jspecify.annotations.NullMarked;
