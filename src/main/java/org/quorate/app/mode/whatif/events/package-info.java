/// The events that can be tried at a moment, in menus and forms.
@NullMarked
package org.quorate.app.mode.whatif.events;

import org.jspecify.annotations.NullMarked;
