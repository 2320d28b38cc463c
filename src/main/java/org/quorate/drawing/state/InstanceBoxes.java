package org.quorate.drawing.state;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Relocation;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Finds the boxes of the resource instances and nodes of a what-if step.
public final class InstanceBoxes {

    private final Facts facts;
    private final Arrangement arrangement;
    /// The boxes of clone instances and bundle replicas by name, also hidden ones.
    private final Map<String, BoxId> named = new HashMap<>();
    private final Map<BoxId, Box> parents = new HashMap<>();
    private final Map<String, Optional<String>> origins = new HashMap<>();
    private final Map<String, Optional<String>> observedStarts = new HashMap<>();

    InstanceBoxes(Arrangement arrangement, Facts facts) {
        this.facts = facts;
        this.arrangement = arrangement;
        arrangement.find(BoxId.ROOT).orElseThrow().box().all().forEach(box -> {
            named.putIfAbsent(instanceName(box.id()), box.id());
            box.children().forEach(child -> parents.put(child.id(), box));
        });
    }

    InstanceBoxes(Arrangement arrangement, Snapshot step) {
        this(arrangement, step.facts());
        (step.past().isEmpty() ? step.outcome() : step.past().getFirst()).fates().forEach(fate -> {
            if (step.isObserved()) {
                origins.put(fate.instance(), arrangement.placement().nodes().getOrDefault(fate.instance(), fate.from()));
                observedStarts.put(fate.instance(), fate.from());
            } else {
                origins.put(fate.instance(), drawnOn(fate));
            }
        });
    }

    /// Puts each resource into the machine that it has at a step, and marks the instances that are promoted then. A resource that is
    /// down stays where it last ran.
    public static Arrangement relocated(Arrangement arrangement, Snapshot step) {
        InstanceBoxes boxes = new InstanceBoxes(arrangement, step);
        Map<BoxId, BoxId> moves = new LinkedHashMap<>();
        Set<BoxId> promoted = new LinkedHashSet<>();
        for (Snapshot.Run run : step.runs()) {
            boxes.of(run.fate()).ifPresent(box -> {
                run.node().or(run.fate()::from).filter(node -> !boxes.origin(run.fate()).equals(Optional.of(node)))
                        .flatMap(boxes::machineId).ifPresent(machine -> moves.put(box, machine));
                if (run.isPromoted()) {
                    promoted.add(box);
                }
            });
        }
        return Relocation.of(arrangement, moves, promoted);
    }

    /// A bundle replica is where its container is.
    private String instanceName(BoxId box) {
        return facts.topology().find(box.element(), Bundle.class)
                .map(bundle -> bundle.name() + "-" + bundle.container().engine() + box.part().replaceFirst(".*-", "-")).orElse(box.part());
    }

    /// A running cluster can have a resource elsewhere from the start. The numbers of clone instances do not identify them.
    private Optional<String> drawnOn(Fate fate) {
        return fate.from().isEmpty() || fate.instance().contains(":") ? fate.from()
                : arrangement.placement().nodes().getOrDefault(fate.instance(), fate.from());
    }

    /// The node on which an instance is drawn in normal operation.
    Optional<String> origin(Fate fate) {
        return origins.getOrDefault(fate.instance(), Optional.empty());
    }

    /// The node from which an instance has moved, if it is elsewhere now. A lab may have started it on another node than its origin.
    Optional<String> start(Fate fate) {
        return observedStarts.getOrDefault(fate.instance(), origin(fate));
    }

    /// The box of an instance, which may be hidden. Connections and fence devices are not drawn on a node, and have none.
    Optional<BoxId> of(Fate fate) {
        return of(fate.instance());
    }

    Optional<BoxId> of(String instance) {
        return Optional.ofNullable(named.get(instance)).or(() -> facts.resources().find(instance)
                .filter(resource -> !(resource instanceof Primitive each && (facts.isFenceDevice(each) || facts.isRemoteConnection(each))))
                .flatMap(resource -> arrangement.instances(resource.id()).stream().findFirst()));
    }

    /// The visible box of a node, or the closed box around it.
    Optional<Placed> machine(String node) {
        return machineId(node).flatMap(arrangement::visible);
    }

    private Optional<BoxId> machineId(String node) {
        return facts.nodes().find(node)
                .flatMap(found -> arrangement.instances(found.machine().orElse(found.element())).stream().findFirst());
    }

    /// Whether a box is in the machine of a node, alone or in its group.
    boolean isOn(BoxId box, String node) {
        Box parent = parents.get(box);
        return parent != null
                && (parent.kind() == Box.Kind.GROUP ? isOn(parent.id(), node) : machineId(node).equals(Optional.of(parent.id())));
    }
}
