package org.quorate.analysis.expressions;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.nodes.Node;

/// The attributes that Pacemaker gives to a node.
///
/// Source: lib/pengine/unpack.c (`add_node_attrs`)
public record BuiltInAttributes(String name, String id, Node.Kind kind, boolean isDc, @Nullable String cluster) {

    /// Returns a built-in attribute, or else one of the node's own.
    public @Nullable String value(String attribute, RuleContext.Values own) {
        return switch (attribute) {
            case "#uname" -> name;
            case "#id" -> id;
            case "#kind" -> kind.attribute();
            case "#is_dc" -> String.valueOf(isDc);
            case "#cluster-name" -> cluster;
            case "#site-name" -> Optional.ofNullable(own.get("site-name")).orElse(cluster);
            default -> own.get(attribute);
        };
    }
}
