/// How findings are shown, the same in every panel.
@NullMarked
package org.quorate.app.widget.finding;

import org.jspecify.annotations.NullMarked;
