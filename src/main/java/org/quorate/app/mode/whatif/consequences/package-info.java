/// What follows at the moment that is looked at: what failed, votes, fencing, where resources run, and what would prevent the harm.
@NullMarked
package org.quorate.app.mode.whatif.consequences;

import org.jspecify.annotations.NullMarked;
