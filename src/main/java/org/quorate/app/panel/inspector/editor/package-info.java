/// Editors of values of any kind, and the forms that put them together to edit a record.
@NullMarked
package org.quorate.app.panel.inspector.editor;

import org.jspecify.annotations.NullMarked;
