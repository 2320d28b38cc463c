package org.quorate.app.dialog.finder;

import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Term;
import org.quorate.model.Topology;

/// Fields of the inspector and of the Goals view that "Find or run" can open.
public enum InspectorField {
    CLUSTER_PROPERTIES("Cluster properties", "properties"),
    RESOURCE_DEFAULTS("Resource defaults", "resourceDefaults"),
    OPERATION_DEFAULTS("Operation defaults", "operationDefaults"),
    COROSYNC_LINKS("Corosync links", "links"),
    SBD("SBD", "sbd"),
    PACEMAKER_VERSION("Pacemaker version", "pacemaker"),
    AUTHOR("Author, revision and notes", "author"),
    OUTSIDE_TASKS("To do outside the cluster", "listedTasks"),
    ACCEPTED_FINDINGS("Accepted findings", "waivers"),
    NODE_FAILURES("Simultaneous node failures", "survive"),
    FAILOVER_TIME("Failover time", "failOver"),
    LIVE_MIGRATION("Live migration", "liveMigration"),
    SITE_FAILOVER("Site failover", "siteFailOver"),
    PORTS("Ports", "ports", Machine.class),
    POWER_SUPPLIES("Power supplies", "supplies", Host.class),
    WATCHDOG_DEVICE("Watchdog device", "watchdog", Host.class),
    CORES_AND_MEMORY("CPU cores and memory", "cores", Machine.class),
    INTERFACES("Interfaces and host names", "interfaces", Machine.class),
    COROSYNC_ADDRESSES("Corosync addresses", "addresses", ClusterNode.class),
    BMC("BMC", "controller", Host.class),
    NODE_ATTRIBUTES("Node attributes", "attributes", ClusterNode.class),
    CAPACITY("Capacity", "utilization", ClusterNode.class),
    RESOURCE_TYPE("Type", "resource-type", InspectorField::isService),
    ALLOWED_NODES("Allowed nodes", "allowed-nodes", InspectorField::isService),
    COLOCATED_WITH("Colocated with", "colocated-with", InspectorField::isService),
    STARTS_AFTER("Starts after", "starts-after", InspectorField::isService),
    UTILIZATION("Utilization", "utilization",
            (element, topology) -> element instanceof Primitive primitive && !topology.isFenceDevice(primitive));

    private final String title;
    private final String component;
    private final @Nullable BiPredicate<Element, Topology> owner;

    InspectorField(String title, String component) {
        this(title, component, (BiPredicate<Element, Topology>) null);
    }

    InspectorField(String title, String component, Class<? extends Element> owner) {
        this(title, component, (element, _) -> owner.isInstance(element));
    }

    InspectorField(String title, String component, @Nullable BiPredicate<Element, Topology> owner) {
        this.title = title;
        this.component = component;
        this.owner = owner;
    }

    private static boolean isService(Element element, Topology topology) {
        return element instanceof Primitive primitive ? Term.of(primitive, topology) == Term.SERVICE && primitive.machine().isEmpty()
                : element instanceof Group || element instanceof Clone;
    }

    public String title() {
        return title;
    }

    /// The record component that the field edits, or the id of a resource control.
    public String component() {
        return component;
    }

    /// Tests whether an object has this field. Empty for a field of the design itself.
    public Optional<BiPredicate<Element, Topology>> owner() {
        return Optional.ofNullable(owner);
    }
}
