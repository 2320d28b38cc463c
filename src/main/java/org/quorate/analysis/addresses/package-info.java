/// Reads addresses and host names, and finds the objects that have them.
@NullMarked
package org.quorate.analysis.addresses;

import org.jspecify.annotations.NullMarked;
