package org.quorate.drawing.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.state.Standing.State;
import org.quorate.layout.Arrangement;
import org.quorate.layout.BoxId;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.InstanceTrouble;

/// Marks the nodes and resources of the Hardware view as the cluster status reports them.
public final class FoundStandings {

    static final Standing UNFENCEABLE = new Standing(State.UNFENCEABLE, "unclean, cannot be fenced", "unclean");

    private FoundStandings() {
    }

    /// Returns [Standings#NONE] with all nodes up, and for a healthy status.
    public static Standings of(Facts facts, Arrangement arrangement) {
        Map<BoxId, Standing> states = new LinkedHashMap<>();
        FoundState.shown(facts).ifPresent(found -> {
            if (StartState.of(facts).showsFound()) {
                InstanceBoxes boxes = new InstanceBoxes(arrangement, facts);
                InstanceTrouble.of(found)
                        .forEach((instance, trouble) -> boxes.of(instance).ifPresent(box -> states.put(box, standing(trouble.kind()))));
            }
            for (Node node : facts.nodes().all()) {
                standing(node, found).ifPresent(standing -> states.put(BoxId.of(node.machine().orElse(node.element())), standing));
            }
        });
        return states.isEmpty() ? Standings.NONE : new Standings(states, Map.of(), List.of(), Set.of());
    }

    private static Standing standing(InstanceTrouble.Kind trouble) {
        return new Standing(trouble == InstanceTrouble.Kind.BLOCKED ? State.BLOCKED : State.DEAD, trouble.word());
    }

    /// An offline guest node is a stopped VM, which the view shows as such.
    private static Optional<Standing> standing(Node node, FoundState found) {
        return found.condition(node.name()).map(condition -> switch (condition) {
            case ONLINE -> null;
            case OFFLINE -> node.kind() == Node.Kind.GUEST ? null : new Standing(State.LOST, condition.word());
            case STANDBY, MAINTENANCE, PENDING -> new Standing(State.RESTING, condition.word());
            case UNCLEAN -> found.fencing(node.name()).orElseThrow().canSucceed()
                    ? new Standing(State.DEAD, "unclean, waits for fencing", condition.word())
                    : UNFENCEABLE;
        });
    }
}
