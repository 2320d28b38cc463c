/// Lazy values, and long work that a front end can follow and cancel.
@NullMarked
package org.quorate.analysis.work;

import org.jspecify.annotations.NullMarked;
