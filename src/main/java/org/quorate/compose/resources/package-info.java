/// Shows the resources of a design as a table, and writes edits of that table.
@NullMarked
package org.quorate.compose.resources;

import org.jspecify.annotations.NullMarked;
