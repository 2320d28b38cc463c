/// Two designs over or beside each other: what differs, what follows from it, and the script that leads from one to the other.
@NullMarked
package org.quorate.app.mode.compare;

import org.jspecify.annotations.NullMarked;
