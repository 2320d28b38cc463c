/// The findings of the check, as a list to work through.
@NullMarked
package org.quorate.app.panel.problems;

import org.jspecify.annotations.NullMarked;
