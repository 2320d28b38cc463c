/// The design as a tree.
@NullMarked
package org.quorate.app.panel.outline;

import org.jspecify.annotations.NullMarked;
