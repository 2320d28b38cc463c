/// The text field for a location rule in pcs syntax.
@NullMarked
package org.quorate.app.panel.inspector.rule;

import org.jspecify.annotations.NullMarked;
