/// Editors of what agents, Pacemaker and corosync let one set: parameters, meta attributes, options.
@NullMarked
package org.quorate.app.panel.inspector.parameter;

import org.jspecify.annotations.NullMarked;
