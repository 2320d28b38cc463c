/// Edits of resources and their constraints.
@NullMarked
package org.quorate.compose.services;

import org.jspecify.annotations.NullMarked;
