/// The inspector's section Depends on.
@NullMarked
package org.quorate.app.inspector.paths;

import org.jspecify.annotations.NullMarked;
