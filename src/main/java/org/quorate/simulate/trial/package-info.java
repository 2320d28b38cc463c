/// Simulates whether a resource really runs, moves or stays as a rule is about to report.
@NullMarked
package org.quorate.simulate.trial;

import org.jspecify.annotations.NullMarked;
