/// The steps of what happens on a time axis, stepped and played.
@NullMarked
package org.quorate.app.mode.whatif.timeline;

import org.jspecify.annotations.NullMarked;
