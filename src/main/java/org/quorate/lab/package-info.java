/// Runs a design on real corosync and Pacemaker in user namespaces, with stand-ins for agents and hardware. [org.quorate.lab.Lab] is the
/// entry. Nothing here reads a prediction; [org.quorate.lab.compare] does.
@NullMarked
package org.quorate.lab;

import org.jspecify.annotations.NullMarked;
