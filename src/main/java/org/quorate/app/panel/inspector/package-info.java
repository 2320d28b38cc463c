/// The panel that shows what is selected and lets it be edited: forms, made of editors.
@NullMarked
package org.quorate.app.panel.inspector;

import org.jspecify.annotations.NullMarked;
