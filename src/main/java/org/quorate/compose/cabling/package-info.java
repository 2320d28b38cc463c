/// Edits of network and power cables: single ports, and patterns for many hosts.
@NullMarked
package org.quorate.compose.cabling;

import org.jspecify.annotations.NullMarked;
