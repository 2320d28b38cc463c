/// The parts of the hardware and of a cloud, their power, and the switches of ports.
@NullMarked
package org.quorate.analysis.hardware;

import org.jspecify.annotations.NullMarked;
