/// The forms by which every field of a design is edited.
@NullMarked
package org.quorate.app.panel.inspector.form;

import org.jspecify.annotations.NullMarked;
