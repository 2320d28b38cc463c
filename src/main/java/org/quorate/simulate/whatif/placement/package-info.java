/// The stage that decides where resources run.
@NullMarked
package org.quorate.simulate.whatif.placement;

import org.jspecify.annotations.NullMarked;
