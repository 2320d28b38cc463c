/// The Table view: its tabs, and the tables of the design in them.
@NullMarked
package org.quorate.app.view.table;

import org.jspecify.annotations.NullMarked;
