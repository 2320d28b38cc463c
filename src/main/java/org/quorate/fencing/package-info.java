/// Builds and edits fence devices, their targets and fencing levels.
@NullMarked
package org.quorate.fencing;

import org.jspecify.annotations.NullMarked;
