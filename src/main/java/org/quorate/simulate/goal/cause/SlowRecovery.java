package org.quorate.simulate.goal.cause;

import static org.quorate.simulate.goal.search.Conditions.listed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.storage.UnknownData;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.goal.cause.CauseChain.Kind;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Phrase;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Ends a chain with the longest step of a recovery.
record SlowRecovery(Facts facts, Outcome outcome, ChainBuilder chain) {

    CauseChain of(Resource service, Downtime downtime) {
        String total = "is down for %d s%s".formatted(downtime.seconds(), downtime.addition());
        chain.add(service, total);
        Optional<TimelineStep> longest = longestStep(service, downtime);
        // A service that moved would also wait for the detection and the fencing.
        Optional<String> kept =
                longest.filter(step -> step.kind() != TimelineStep.Kind.FENCING && step.kind() != TimelineStep.Kind.DETECTION)
                        .flatMap(_ -> keptOnRestartingGuest(service));
        kept.ifPresent(text -> chain.add("Pacemaker", text, Optional.empty()));
        return longest.map(step -> {
            long seconds = Downtime.toSeconds(step.typical() - step.begin());
            String subject = step.kind() == TimelineStep.Kind.DETECTION ? "Detection" : step.lane().title();
            boolean isElection = step.kind() == TimelineStep.Kind.PLAN && Event.ColdStart.isAmong(outcome.events());
            String name = isElection ? "Election of the DC (dc-deadtime)" : "%s (%s)".formatted(subject, step.label());
            String detail = failedDevices(step).map("; "::concat).orElse("");
            chain.add(name, "is the longest step and takes %d s%s".formatted(seconds, detail), step.elements().stream().findFirst());
            Phrase cause = kept.isPresent()
                    ? Phrase.of("Pacemaker %s, and the longest step takes %s s: %s%s", kept.get(), "" + seconds, name, detail)
                    : Phrase.of("the longest step takes %s s: %s%s", "" + seconds, name, detail);
            return chain.end(Kind.TIME, List.of(step.kind().name()), cause);
        }).orElseGet(() -> chain.end(Kind.TIME, List.of(), Phrase.of("%s %s", service.name(), total)));
    }

    /// Pacemaker does not move a resource off a guest node whose VM it recovers. That surprises if another eligible node is running.
    private Optional<String> keptOnRestartingGuest(Resource service) {
        for (Fate fate : outcome.fates()) {
            if (fate.turn() == Turn.RESTARTED && fate.reason().orElse(null) instanceof FateReason.MachineRestarted(String guest)
                    && facts.nodes().find(guest).filter(node -> node.kind() == Node.Kind.GUEST).isPresent()
                    && facts.resources().find(fate.resource()).orElse(null) instanceof Primitive member
                    && facts.resources().isIn(member.name(), service) && UnknownData.canMove(facts, member)) {
                return Flows.of(facts).places(member).stream().filter(this::keepsRunning).findFirst()
                        .map(other -> "keeps %s on the restarting guest node %s, although %s is running".formatted(service.name(), guest,
                                other.name()));
            }
        }
        return Optional.empty();
    }

    private boolean keepsRunning(Node node) {
        if (node.isClusterNode()) {
            return outcome.after().up().contains(node.name());
        }
        Optional<String> provider = facts.topology().find(node.element()).map(Element::name);
        return outcome.fates().stream().anyMatch(fate -> provider.equals(Optional.of(fate.resource())) && fate.turn() == Turn.KEPT);
    }

    /// Names the devices if a step is a fencing that fails. The times of several devices are too long for one sentence.
    private Optional<String> failedDevices(TimelineStep step) {
        if (step.kind() != TimelineStep.Kind.FENCING || step.ending() != TimelineStep.Ending.IN_VAIN) {
            return Optional.empty();
        }
        List<String> devices = outcome.fenced().stream().filter(fencing -> step.elements().contains(fencing.element()))
                .flatMap(fencing -> fencing.attempts().stream()).flatMap(attempt -> attempt.devices().stream()).distinct()
                .map(name -> facts.fencing().device(name).map(SlowRecovery::withAgent).orElse(name)).toList();
        return switch (devices.size()) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of(devices.getFirst() + ": " + step.origin());
            default -> Optional.of("it waits for " + listed(devices));
        };
    }

    private static String withAgent(FenceDevice device) {
        Optional<String> timeout = device.primitive().parameter("timeout").filter(_ -> device.agent() == FenceAgent.KDUMP);
        return "%s (%s%s)".formatted(device.name(), device.primitive().agent().type(), timeout.map(", timeout="::concat).orElse(""));
    }

    /// Walks back from the end of the downtime through the steps that wait for each other, and so skips parallel recoveries.
    private Optional<TimelineStep> longestStep(Resource service, Downtime downtime) {
        Comparator<TimelineStep> byLength = Comparator.comparingLong(step -> step.typical() - step.begin());
        Comparator<TimelineStep> byEnd = Comparator.comparingLong(TimelineStep::typical)
                .thenComparing(step -> facts.resources().primitives(service).map(Element::id).anyMatch(step.elements()::contains));
        List<TimelineStep> critical = new ArrayList<>();
        long end = downtime.typical();
        for (TimelineStep step : outcome.timeline().stream().sorted(byEnd.thenComparing(byLength).reversed()).toList()) {
            if (step.typical() <= end && step.begin() < step.typical()) {
                critical.add(step);
                end = step.begin();
            }
        }
        return critical.stream().max(byLength);
    }
}
