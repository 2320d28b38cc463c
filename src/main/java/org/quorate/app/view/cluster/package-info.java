/// The Cluster view in the window: pointer, keys and commands.
@NullMarked
package org.quorate.app.view.cluster;

import org.jspecify.annotations.NullMarked;
