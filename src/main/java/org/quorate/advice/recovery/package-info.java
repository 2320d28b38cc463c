/// Steps for the administrator of a cluster that was found in trouble.
@NullMarked
package org.quorate.advice.recovery;

import org.jspecify.annotations.NullMarked;
