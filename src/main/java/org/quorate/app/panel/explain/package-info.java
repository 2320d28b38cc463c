/// Shows why a resource runs on a node or is stopped, in the inspector and in what-if.
@NullMarked
package org.quorate.app.panel.explain;

import org.jspecify.annotations.NullMarked;
