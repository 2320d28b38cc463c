/// What is tried, and what comes of it: the events, their outcomes, and the moment that is looked at.
@NullMarked
package org.quorate.app.mode.whatif.play;

import org.jspecify.annotations.NullMarked;
