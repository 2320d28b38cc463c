package org.quorate.model;

import java.util.List;
import java.util.Locale;

/// A part of a cluster's configuration that imported files may be silent about.
public enum ClusterPart {
    NODES,
    /// with their utilization
    NODE_ATTRIBUTES, PROPERTIES, RESOURCES, FENCE_DEVICES,
    /// of resources and fence devices, with their meta attributes and utilization
    PARAMETERS, OPERATIONS, CONSTRAINTS, FENCING_LEVELS, RESOURCE_DEFAULTS, OPERATION_DEFAULTS, TAGS, RIGHTS, ALERTS, QUORUM_DEVICES;

    /// `fence devices`
    public String words() {
        return this == RIGHTS ? "ACLs" : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /// Whether it bears on what runs where, and on who is fenced.
    public boolean steers() {
        return this != RIGHTS && this != ALERTS;
    }

    /// What a section of the CIB says.
    public static List<ClusterPart> in(String section) {
        return switch (section) {
            case "nodes" -> List.of(NODES, NODE_ATTRIBUTES);
            case "crm_config" -> List.of(PROPERTIES);
            case "resources" -> List.of(RESOURCES, FENCE_DEVICES, PARAMETERS, OPERATIONS);
            case "constraints" -> List.of(CONSTRAINTS);
            case "fencing-topology" -> List.of(FENCING_LEVELS);
            case "rsc_defaults" -> List.of(RESOURCE_DEFAULTS);
            case "op_defaults" -> List.of(OPERATION_DEFAULTS);
            case "tags" -> List.of(TAGS);
            case "acls" -> List.of(RIGHTS);
            case "alerts" -> List.of(ALERTS);
            default -> List.of();
        };
    }
}
