/// The requirements that goals state, and the results of checking them.
@NullMarked
package org.quorate.simulate.goal;

import org.jspecify.annotations.NullMarked;
