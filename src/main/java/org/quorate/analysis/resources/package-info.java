/// How resources contain each other, and the actions that they have.
@NullMarked
package org.quorate.analysis.resources;

import org.jspecify.annotations.NullMarked;
