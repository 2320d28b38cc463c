/// What nobody has said of a cluster, and the fields in which it can be told.
@NullMarked
package org.quorate.app.widget.assumption;

import org.jspecify.annotations.NullMarked;
