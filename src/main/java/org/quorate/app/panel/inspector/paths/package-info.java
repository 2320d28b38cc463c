/// The inspector's section Depends on.
@NullMarked
package org.quorate.app.panel.inspector.paths;

import org.jspecify.annotations.NullMarked;
