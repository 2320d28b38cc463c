package org.quorate.rules.operation;

import java.util.Map;
import java.util.Optional;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Remedy;

/// Cluster properties of Pacemaker 1, and what became of them.
///
/// Source: Pacemaker xml/upgrade-2.10-1.xsl
enum FormerProperty {
    /// it is a default of resources now
    RESOURCE_DEFAULT,
    /// it is a default of operations now
    OPERATION_DEFAULT,
    /// Pacemaker's own upgrade leaves it out
    GONE;

    private static final Map<String, String> RESOURCE_DEFAULTS = Map.of("default-resource-stickiness", "resource-stickiness",
            "is-managed-default", "is-managed");

    /// @param name with hyphens
    private static Optional<FormerProperty> of(String name) {
        return RESOURCE_DEFAULTS.containsKey(name) ? Optional.of(RESOURCE_DEFAULT) : switch (name) {
            case "default-action-timeout" -> Optional.of(OPERATION_DEFAULT);
            case "expected-quorum-votes", "default-migration-threshold", "default-resource-failure-stickiness", "notification-agent",
                    "notification-recipient" -> Optional.of(GONE);
            default -> Optional.empty();
        };
    }

    /// What Pacemaker's upgrade does with a property; empty: it is none of these.
    static Optional<Edit> upgrade(Nv pair) {
        String name = pair.name().replace('_', '-');
        return of(name).map(former -> switch (former) {
            case RESOURCE_DEFAULT -> moved(pair, RESOURCE_DEFAULTS.getOrDefault(name, name), "resource");
            case OPERATION_DEFAULT -> moved(pair, "timeout", "operation");
            case GONE -> Remedy.removeProperty(pair.name());
        });
    }

    /// a default that is set already stays
    private static Edit moved(Nv pair, String name, String kind) {
        String value = pair.text().orElse("");
        return Edit.of("Replace %s with the %s default %s=%s".formatted(pair.name(), kind, name, value), design -> Changes.cluster(
                Changes.property(design, pair.name(), Optional.empty()), cluster -> {
                    boolean ofResources = kind.equals("resource");
                    var defaults = ofResources ? cluster.resourceDefaults() : cluster.operationDefaults();
                    var more = NvSet.names(defaults, name) ? defaults : NvSet.with(defaults, name, Optional.of(Value.of(value)));
                    return ofResources ? cluster.withResourceDefaults(more) : cluster.withOperationDefaults(more);
                }));
    }
}
