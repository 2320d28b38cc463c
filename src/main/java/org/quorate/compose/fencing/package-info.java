/// Reads the fencing of a design as ordered levels with values per node, and writes changes back.
@NullMarked
package org.quorate.compose.fencing;

import org.jspecify.annotations.NullMarked;
