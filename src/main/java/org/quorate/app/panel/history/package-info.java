/// The steps that led to the present design.
@NullMarked
package org.quorate.app.panel.history;

import org.jspecify.annotations.NullMarked;
