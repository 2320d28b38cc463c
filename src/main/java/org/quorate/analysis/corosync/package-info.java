/// The encryption of Corosync, and the combinations of options that it refuses.
@NullMarked
package org.quorate.analysis.corosync;

import org.jspecify.annotations.NullMarked;
