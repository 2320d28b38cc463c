package org.quorate.app.panel.status;

import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// The entries of the status bar, in their order.
enum Step {

    QUORUM("Quorum", "status-quorum"), CABLES("Cables", "status-cables"), FENCING("Fencing", "status-fencing"),
    ADDRESSES("Addresses", "status-addresses"), GOALS("Goals", "status-goals"), FINDINGS("Findings", "status-problems");

    private final String title;
    private final String id;

    Step(String title, String id) {
        this.title = title;
        this.id = id;
    }

    String title() {
        return title;
    }

    String id() {
        return id;
    }

    /// An imported cluster is already built, so a subject that its files do not state is nothing to do. It appears once it is stated.
    boolean appliesTo(Design design) {
        Cluster cluster = design.topology().cluster();
        boolean isImported = cluster.importedCib() || cluster.corosync().imported();
        return !isImported || isStatedIn(design);
    }

    private boolean isStatedIn(Design design) {
        Topology topology = design.topology();
        return switch (this) {
            case QUORUM, FENCING, FINDINGS -> true;
            case CABLES -> topology.all(Switch.class).findAny().isPresent()
                    || topology.all(Host.class).anyMatch(host -> !host.ports().isEmpty());
            case ADDRESSES -> CABLES.isStatedIn(design) || topology.all(ClusterNode.class).anyMatch(node -> !node.addresses().isEmpty());
            case GOALS -> design.hasGoals() || !design.scenarios().isEmpty();
        };
    }
}
