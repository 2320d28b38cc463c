/// The Blueprints dialog.
@NullMarked
package org.quorate.app.dialog.blueprint;

import org.jspecify.annotations.NullMarked;
