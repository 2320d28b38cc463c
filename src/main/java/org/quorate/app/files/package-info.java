/// The files of a window: opening, saving and watching the design, and importing and exporting tables.
@NullMarked
package org.quorate.app.files;

import org.jspecify.annotations.NullMarked;
