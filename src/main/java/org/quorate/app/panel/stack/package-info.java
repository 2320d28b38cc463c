/// Which daemons run on which kind of node, and who talks to whom.
@NullMarked
package org.quorate.app.panel.stack;

import org.jspecify.annotations.NullMarked;
