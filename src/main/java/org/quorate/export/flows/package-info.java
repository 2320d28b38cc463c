/// The sheet of flows for the network team.
@NullMarked
package org.quorate.export.flows;

import org.jspecify.annotations.NullMarked;
