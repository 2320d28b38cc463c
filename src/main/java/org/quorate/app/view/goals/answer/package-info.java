/// Asks for the facts that a verdict depends on, with the fields of the inspector.
@NullMarked
package org.quorate.app.view.goals.answer;

import org.jspecify.annotations.NullMarked;
