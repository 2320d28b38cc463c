/// Who is fenced by what, as a table.
@NullMarked
package org.quorate.app.panel.fencing;

import org.jspecify.annotations.NullMarked;
