/// Decides whether a change that Quorate proposes is safe. Start at [org.quorate.simulate.safety.ChangeGuard].
@NullMarked
package org.quorate.simulate.safety;

import org.jspecify.annotations.NullMarked;
