/// Adds fencing to an existing design without weakening it. `org.quorate.fencing` creates the objects; this package fits them to the
/// design's facts and predicted times.
@NullMarked
package org.quorate.simulate.fencing;

import org.jspecify.annotations.NullMarked;
