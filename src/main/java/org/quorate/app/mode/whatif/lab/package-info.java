/// Shows a lab in what-if.
@NullMarked
package org.quorate.app.mode.whatif.lab;

import org.jspecify.annotations.NullMarked;
