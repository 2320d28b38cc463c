/// Arranges the Cluster view: corosync members in bands, and the nodes whose connections they hold.
@NullMarked
package org.quorate.layout.cluster;

import org.jspecify.annotations.NullMarked;
