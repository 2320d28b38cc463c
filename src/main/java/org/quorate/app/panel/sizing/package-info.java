/// Shows the sizing figures above the Cluster view.
@NullMarked
package org.quorate.app.panel.sizing;

import org.jspecify.annotations.NullMarked;
