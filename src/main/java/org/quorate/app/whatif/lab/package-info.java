/// Shows a lab in what-if.
@NullMarked
package org.quorate.app.whatif.lab;

import org.jspecify.annotations.NullMarked;
