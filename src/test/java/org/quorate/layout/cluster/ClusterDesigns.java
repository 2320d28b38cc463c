package org.quorate.layout.cluster;

import java.util.List;
import java.util.stream.IntStream;
import org.quorate.Designs;

/// Designs for the tests and the benchmark of the Cluster view.
public final class ClusterDesigns {

    private ClusterDesigns() {
    }

    /// Returns members with two links, and remote nodes that share one fence device.
    public static Designs of(int members, int remotes) {
        Designs designs = Designs.cluster().hosts(members).links(2).fenceEach();
        List<String> names = IntStream.rangeClosed(1, remotes).mapToObj(i -> "remote" + i).toList();
        names.forEach(designs::remote);
        return remotes == 0 ? designs : designs.fence("fence-remotes", "fence_virt", names.toArray(String[]::new));
    }
}
