/// Compares a lab's observed states with the prediction.
@NullMarked
package org.quorate.lab.compare;

import org.jspecify.annotations.NullMarked;
