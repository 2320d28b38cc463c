/// The configured votes, and the times of the token and the quorum device.
@NullMarked
package org.quorate.analysis.votes;

import org.jspecify.annotations.NullMarked;
