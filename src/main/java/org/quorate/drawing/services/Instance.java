package org.quorate.drawing.services;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.InstanceTrouble;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.timeline.Downtime;

/// A resource instance in normal operation, or at a what-if step.
///
/// @param before its node before the first event
/// @param node   the node on which it runs or is starting
/// @param outage once it is starting or runs again
record Instance(Optional<String> before, Optional<String> node, Phase phase, boolean promoted, Optional<Downtime> outage) {

    /// Describes the progress of an instance, in the words of a fold's chips.
    enum Phase {
        RUNNING("running"), MOVED("moved"), RESTARTED("restarted"), STARTING("restarting"), DOWN("down"), BLOCKED("blocked"),
        STOPPED("stopped"), UNAVAILABLE("unavailable"), FAILED("failed"), UNCLEAN("unclean");

        private final String word;

        Phase(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }

    /// Returns the instances by the names that `crm_simulate` gives them.
    private static Map<String, Instance> of(Placement placement) {
        Map<String, Instance> instances = new LinkedHashMap<>();
        placement.nodes().forEach((name, node) -> instances.put(name,
                new Instance(node, node, node.isPresent() ? Phase.RUNNING : Phase.STOPPED, placement.promoted().contains(name),
                        Optional.empty())));
        return instances;
    }

    /// The same, with the troubles of the state as found.
    static Map<String, Instance> of(Placement placement, Facts facts) {
        Map<String, Instance> instances = of(placement);
        Map<String, InstanceTrouble> troubles =
                FoundState.shown(facts).filter(_ -> StartState.of(facts).showsFound()).map(InstanceTrouble::of).orElse(Map.of());
        troubles.forEach((name, trouble) -> instances.put(name, troubled(trouble, placement.node(name))));
        return instances;
    }

    private static Instance troubled(InstanceTrouble trouble, Optional<String> node) {
        return new Instance(Optional.of(trouble.node()), node, phase(trouble.kind()), false, Optional.empty());
    }

    private static Phase phase(InstanceTrouble.Kind trouble) {
        return switch (trouble) {
            case BLOCKED -> Phase.BLOCKED;
            case FAILED -> Phase.FAILED;
            case UNCLEAN -> Phase.UNCLEAN;
        };
    }

    static Map<String, Instance> at(Snapshot snapshot) {
        Outcome now = snapshot.outcome();
        Map<String, Optional<String>> first = new HashMap<>();
        (snapshot.past().isEmpty() ? now : snapshot.past().getFirst()).fates().forEach(fate -> first.put(fate.instance(), fate.from()));
        Map<String, Instance> instances = new LinkedHashMap<>();
        now.fates().forEach(fate -> instances.put(fate.instance(),
                new Instance(first.getOrDefault(fate.instance(), Optional.empty()), Optional.empty(), Phase.STOPPED, false,
                        Optional.empty())));
        for (Snapshot.Run run : snapshot.runs()) {
            Fate fate = run.fate();
            // The numbers of clone instances can change between events.
            Optional<String> before =
                    fate.instance().equals(fate.resource()) ? first.getOrDefault(fate.instance(), fate.from()) : fate.from();
            boolean settled = run.progress() == Snapshot.Progress.SETTLED;
            boolean starting = run.progress() == Snapshot.Progress.STARTING;
            Optional<String> node = run.node();
            Phase phase = snapshot.unavailable(run).isPresent() ? Phase.UNAVAILABLE : phase(run, before, node);
            instances.put(fate.instance(), new Instance(before, node, phase, run.isPromoted(),
                    now.downtime(fate).filter(_ -> (settled || starting) && phase != Phase.UNAVAILABLE)));
        }
        InstanceTrouble.blockedOn(snapshot.stillUnclean(), snapshot.facts())
                .forEach((name, trouble) -> instances.put(name, troubled(trouble, Optional.empty())));
        return instances;
    }

    private static Phase phase(Snapshot.Run run, Optional<String> before, Optional<String> node) {
        boolean settled = run.progress() == Snapshot.Progress.SETTLED;
        if (node.isEmpty()) {
            return !settled ? Phase.DOWN : run.fate().turn() == Turn.BLOCKED ? Phase.BLOCKED : Phase.STOPPED;
        }
        if (run.progress() == Snapshot.Progress.STARTING) {
            return Phase.STARTING;
        }
        return before.isPresent() && !before.equals(node) ? Phase.MOVED
                : settled && run.fate().turn() == Turn.RESTARTED ? Phase.RESTARTED : Phase.RUNNING;
    }

    /// Returns whether it is as in normal operation, running or not.
    boolean isUndisturbed() {
        return phase == Phase.RUNNING || phase == Phase.STOPPED && before.isEmpty();
    }

    /// Combines the container of a bundle replica with the resource in it.
    Instance containing(Instance service) {
        return new Instance(before, node, phase == Phase.RUNNING && service.phase != Phase.STOPPED ? service.phase : phase,
                service.promoted,
                service.outage.or(() -> outage));
    }
}
