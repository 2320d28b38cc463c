/// The input of a prediction: events, and their syntax in commands and scenarios.
@NullMarked
package org.quorate.simulate.whatif.event;

import org.jspecify.annotations.NullMarked;
