package org.quorate;

import java.util.List;
import java.util.Optional;
import org.quorate.model.CibRule;
import org.quorate.model.CibRule.NodeExpression;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;

/// Adds resources that write node attributes, and constraints that read them, to test designs.
public final class PingDesigns {

    private PingDesigns() {
    }

    public static Designs withPing(Designs designs, String name, String hosts) {
        return designs.resource(name, "ocf:pacemaker:ping").param(name, "host_list", hosts).param(name, "attempts", "1")
                .operation(name, "monitor", "10s").clone(name + "-clone", name);
    }

    /// Bans a resource from the nodes where an attribute is missing or below 1.
    public static Designs withBan(Designs designs, String resource, String attribute) {
        return withRule(designs, resource, new CibRule(Optional.empty(), Optional.of("-INFINITY"), Optional.empty(), Optional.of("or"),
                Optional.empty(), List.of(NodeExpression.of(attribute, "not_defined"), NodeExpression.of(attribute, "lt", "1"))));
    }

    /// Adds the constraint `RESOURCE-needs`.
    public static Designs withRule(Designs designs, String resource, CibRule rule) {
        String name = resource + "-needs";
        return designs.with(new LocationConstraint(Designs.id(name), name, new LocationConstraint.Named(resource), Optional.empty(),
                new LocationConstraint.ByRules(List.of(rule)), Optional.empty(), Foreign.NONE));
    }
}
