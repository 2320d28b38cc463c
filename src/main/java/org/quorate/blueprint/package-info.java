/// Combines a workload and a platform, both read from data files, into a new design or an addition to one.
@NullMarked
package org.quorate.blueprint;

import org.jspecify.annotations.NullMarked;
