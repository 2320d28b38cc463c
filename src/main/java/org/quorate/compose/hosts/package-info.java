/// Presents the hosts and VMs of a design as tables, and writes their cells back to hardware, nodes and fence devices.
@NullMarked
package org.quorate.compose.hosts;

import org.jspecify.annotations.NullMarked;
