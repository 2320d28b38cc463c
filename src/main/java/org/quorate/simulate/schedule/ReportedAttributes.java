package org.quorate.simulate.schedule;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The promotion scores and node attributes that agents have really set. They take precedence over the catalogue's usual values.
final class ReportedAttributes {

    private record Instance(String resource, int node) {
    }

    private final ClusterState state;
    /// the name under which the status lists each instance that is active
    private final Map<Instance, String> active = new HashMap<>();

    ReportedAttributes(ClusterState state) {
        this.state = state;
        for (Item item : state.problem().items) {
            Activity activity = state.activity(item);
            activity.nodes().forEach(node -> active.put(new Instance(item.historyName(), node), activity.name().orElse(item.id)));
        }
    }

    /// Returns the transient value of an attribute that an instance usually sets; empty if the agent has set none.
    ///
    /// @param holder the node that has the attribute, which differs from the instance's node in some bundles
    Optional<String> value(Item item, int node, int holder, String name, String usual) {
        String listed = active.get(new Instance(item.historyName(), node));
        if (listed == null && !state.problem().nodes.get(holder).attributes().containsKey(name)) {
            return Optional.of(name.equals(item.scoreAttribute()) ? belowRecorded(item, usual) : usual);
        }
        Map<String, String> attributes = state.node(holder).attributes();
        // A score can have the number of its instance, which the next transition may change.
        String numbered = listed != null && name.equals("master-" + item.base) ? "master-" + listed : name;
        Optional<String> recorded = Optional.ofNullable(attributes.getOrDefault(numbered, attributes.get(name)));
        boolean restarts = state.activity(item).marks().contains(Activity.Mark.STOP) && state.activity(item).nodes().contains(node);
        return restarts ? recorded.or(() -> Optional.of(usual)) : recorded;
    }

    /// The assumed score of an instance that starts does not outrank a recorded one that allows a promotion.
    private String belowRecorded(Item item, String usual) {
        int score = Scores.of(usual);
        for (SchedulerNode node : state.problem().nodes) {
            String recorded = state.node(node.index()).attributes().get(item.scoreAttribute());
            if (recorded != null && Scores.of(recorded) >= 0) {
                score = Math.min(score, Scores.of(recorded));
            }
        }
        return score == Scores.of(usual) ? usual : String.valueOf(score);
    }
}
