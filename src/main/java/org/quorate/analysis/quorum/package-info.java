/// Reads the settings of the quorum device.
@NullMarked
package org.quorate.analysis.quorum;

import org.jspecify.annotations.NullMarked;
