/// The last stage: the impact of an outcome on each service.
@NullMarked
package org.quorate.simulate.whatif.impact;

import org.jspecify.annotations.NullMarked;
