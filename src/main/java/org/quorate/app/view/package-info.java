/// The switch between the views, and the parts that diagrams share. Each view has a sub-package.
@NullMarked
package org.quorate.app.view;

import org.jspecify.annotations.NullMarked;
