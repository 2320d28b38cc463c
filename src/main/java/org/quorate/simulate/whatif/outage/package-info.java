/// The stage that finds what is down after some events.
@NullMarked
package org.quorate.simulate.whatif.outage;

import org.jspecify.annotations.NullMarked;
