/// The ids of the exported CIB, and the references to them.
@NullMarked
package org.quorate.simulate.ids;

import org.jspecify.annotations.NullMarked;
