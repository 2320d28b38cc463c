/// Who must reach what, along which cables, and what an outage cuts. The fault tree is here because a VM fails with the path to its disk.
@NullMarked
package org.quorate.analysis.paths;

import org.jspecify.annotations.NullMarked;
