package org.quorate.simulate.schedule;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The promotion scores and node attributes that agents have really set. They take precedence over the catalogue's usual values.
final class ReportedAttributes {

    private record Instance(String resource, int node) {
    }

    private final ClusterState state;
    /// the name under which the status lists each instance that keeps running
    private final Map<Instance, String> continuing = new HashMap<>();

    ReportedAttributes(ClusterState state) {
        this.state = state;
        for (Item item : state.problem().items) {
            Activity activity = state.activity(item);
            if (!activity.marks().contains(Activity.Mark.STOP)) {
                activity.nodes().forEach(node -> continuing.put(new Instance(item.base, node), activity.name().orElse(item.id)));
            }
        }
    }

    /// Returns the transient value of an attribute that an instance usually sets; empty if the agent has set none.
    ///
    /// @param holder the node that has the attribute, which differs from the instance's node in some bundles
    Optional<String> value(Item item, int node, int holder, String name, String usual) {
        String listed = continuing.get(new Instance(item.base, node));
        if (listed == null && !state.problem().nodes.get(holder).attributes().containsKey(name)) {
            return Optional.of(usual);
        }
        Map<String, String> attributes = state.node(holder).attributes();
        // A score can have the number of its instance, which the next transition may change.
        String numbered = listed != null && name.equals("master-" + item.base) ? "master-" + listed : name;
        return Optional.ofNullable(attributes.getOrDefault(numbered, attributes.get(name)));
    }
}
