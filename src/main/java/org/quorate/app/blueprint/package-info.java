/// The Blueprints dialog.
@NullMarked
package org.quorate.app.blueprint;

import org.jspecify.annotations.NullMarked;
