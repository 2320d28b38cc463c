/// The controls at the top of a resource's inspector: type, allowed nodes, colocation, ordering and storage.
@NullMarked
package org.quorate.app.panel.inspector.resource;

import org.jspecify.annotations.NullMarked;
