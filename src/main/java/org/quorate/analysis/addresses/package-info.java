/// The interfaces, addresses and host names that each node has.
@NullMarked
package org.quorate.analysis.addresses;

import org.jspecify.annotations.NullMarked;
