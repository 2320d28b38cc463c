package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.reach.ClientNeeds;

/// Computes when an instance serves its clients: after its own boot or grace period, and after those of all that it or its node needs.
final class ClientWaits {

    private final Facts facts;
    private final RecoveryOrder order;
    /// By instance, when its own wait ends.
    private final Map<String, When> ends = new HashMap<>();
    /// By primitive, the instances that run afterwards.
    private final Map<String, List<Fate>> running = new HashMap<>();

    ClientWaits(Facts facts, RecoveryOrder order, Course course) {
        this.facts = facts;
        this.order = order;
        for (RecoveryAction action : order.actions()) {
            if (action.beginsService() && OperationTimes.clientWait(facts, action.primitive()) > 0) {
                ends.put(action.fate().instance(), ownEnd(action));
            }
        }
        if (!ends.isEmpty()) {
            course.fates().stream().filter(fate -> fate.to().isPresent())
                    .forEach(fate -> running.computeIfAbsent(fate.resource(), _ -> new ArrayList<>()).add(fate));
        }
    }

    /// Returns when clients are served after an action.
    When end(RecoveryAction action) {
        When end = ownEnd(action);
        if (ends.isEmpty()) {
            return end;
        }
        ClientNeeds needs = ClientNeeds.of(facts);
        List<String> awaited = new ArrayList<>(needs.waitsOf(action.fate().resource()));
        // The connection of a remote node, or the VM of a guest node.
        facts.nodes().find(action.place()).flatMap(node -> facts.topology().find(node.element(), Primitive.class))
                .ifPresent(provider -> awaited.addAll(needs.waitsOf(provider.name())));
        for (String primitive : awaited) {
            end = When.later(end, endFor(primitive, action.place()));
        }
        return end;
    }

    private When ownEnd(RecoveryAction action) {
        long wait = OperationTimes.clientWait(facts, action.primitive());
        return order.end(action).plus(wait, wait);
    }

    /// Of a clone, the instance on the same node counts, or else the first that serves.
    private When endFor(String primitive, String node) {
        List<Fate> instances = running.getOrDefault(primitive, List.of());
        List<Fate> local = instances.stream().filter(fate -> fate.to().equals(Optional.of(node))).toList();
        return (local.isEmpty() ? instances : local).stream().map(fate -> ends.getOrDefault(fate.instance(), When.EVENTS))
                .min(Comparator.comparingLong(When::typical)).orElse(When.EVENTS);
    }
}
