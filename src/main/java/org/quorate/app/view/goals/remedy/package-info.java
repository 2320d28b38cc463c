/// Shows the changes that meet a missed goal.
@NullMarked
package org.quorate.app.view.goals.remedy;

import org.jspecify.annotations.NullMarked;
