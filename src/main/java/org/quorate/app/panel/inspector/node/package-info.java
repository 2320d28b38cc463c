/// Shows the connections, the fencing levels and the failure of a node in the inspector.
@NullMarked
package org.quorate.app.panel.inspector.node;

import org.jspecify.annotations.NullMarked;
