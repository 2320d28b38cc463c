/// Pictures of the design for elsewhere: in files and on the clipboard.
///
/// Not here: how they are drawn, which `org.quorate.export.picture` does for the command too.
@NullMarked
package org.quorate.app.dialog.picture;

import org.jspecify.annotations.NullMarked;
