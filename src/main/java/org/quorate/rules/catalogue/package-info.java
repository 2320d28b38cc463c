/// Lists the built-in rules of all concerns, and loads the rules of users' jars.
@NullMarked
package org.quorate.rules.catalogue;

import org.jspecify.annotations.NullMarked;
