/// Explains a missed goal, from the service back to the failed part.
@NullMarked
package org.quorate.simulate.goal.cause;

import org.jspecify.annotations.NullMarked;
