/// Where, with what and in which order resources may run.
@NullMarked
package org.quorate.analysis.constraints;

import org.jspecify.annotations.NullMarked;
