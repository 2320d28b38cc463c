/// The Services view in the window: painting, pointer, keys and commands.
@NullMarked
package org.quorate.app.services;

import org.jspecify.annotations.NullMarked;
