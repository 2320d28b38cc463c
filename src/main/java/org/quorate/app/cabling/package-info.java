/// The Cable… dialog.
@NullMarked
package org.quorate.app.cabling;

import org.jspecify.annotations.NullMarked;
