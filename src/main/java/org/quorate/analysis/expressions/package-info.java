/// Evaluates the rules of a CIB.
@NullMarked
package org.quorate.analysis.expressions;

import org.jspecify.annotations.NullMarked;
