/// Rules on goals and saved scenarios.
@NullMarked
package org.quorate.rules.goals;

import org.jspecify.annotations.NullMarked;
