/// Writes the bash scripts that build or change a cluster with pcs: guarded, plain and change scripts.
///
/// The commands come from the package `command`. The code that is the same for every design is in the resource folder `export`.
@NullMarked
package org.quorate.export.pcs;

import org.jspecify.annotations.NullMarked;
