/// Sound designs with one changed value, and the law that a harmful change does not pass.
@NullMarked
package org.quorate.rules.slips;

import org.jspecify.annotations.NullMarked;
