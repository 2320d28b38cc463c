/// What is wrong in a cluster now, according to the status of its CIB: [org.quorate.simulate.found.FoundState].
@NullMarked
package org.quorate.simulate.found;

import org.jspecify.annotations.NullMarked;
