/// Finds what the paths of flows show about the cabling of a design.
@NullMarked
package org.quorate.analysis.paths;

import org.jspecify.annotations.NullMarked;
