/// Builds and edits fence devices, their targets and fencing levels, and holds the defaults that depend on fencing times.
@NullMarked
package org.quorate.fencing;

import org.jspecify.annotations.NullMarked;
