/// The ports and firewall rules that the flows need.
@NullMarked
package org.quorate.analysis.firewall;

import org.jspecify.annotations.NullMarked;
