/// Questions to the user. Nothing else opens a modal window. The contents of larger dialogs are in sub-packages.
@NullMarked
package org.quorate.app.dialog;

import org.jspecify.annotations.NullMarked;
