/// The Cable… dialog.
@NullMarked
package org.quorate.app.dialog.cabling;

import org.jspecify.annotations.NullMarked;
