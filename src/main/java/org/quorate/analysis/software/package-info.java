/// The versions and platforms of Pacemaker, Corosync and pcs.
@NullMarked
package org.quorate.analysis.software;

import org.jspecify.annotations.NullMarked;
