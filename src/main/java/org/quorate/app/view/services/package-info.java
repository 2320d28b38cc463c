/// The Services view in the window: painting, pointer, keys and commands.
@NullMarked
package org.quorate.app.view.services;

import org.jspecify.annotations.NullMarked;
