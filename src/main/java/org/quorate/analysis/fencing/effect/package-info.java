/// What fencing really stops or cuts off when it reports success, and what resources write.
@NullMarked
package org.quorate.analysis.fencing.effect;

import org.jspecify.annotations.NullMarked;
