package org.quorate.compose.fencing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.fencing.Coverage.Cell;
import org.quorate.compose.fencing.Coverage.Failure;
import org.quorate.compose.fencing.Coverage.Status;
import org.quorate.simulate.quorum.NodeLosses;
import org.quorate.simulate.sweep.FencingCase;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.simulate.whatif.FencingPrediction;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Simulates one failure for one node, and explains the result.
final class CoverageCheck {

    private final FencingResult result;
    private final Facts facts;
    private final WhatIf whatIf;

    /// The nodes of a rack share one simulation.
    private final Map<List<Part>, FencingPrediction> predictions = new HashMap<>();

    CoverageCheck(FencingResult result, Facts facts) {
        this.result = result;
        this.facts = facts;
        whatIf = WhatIf.of(facts, Engine.BUILT_IN);
    }

    Cell cell(Node node, Failure failure) {
        if (whatIf.refusal().isPresent()) {
            return Cell.of(Status.UNKNOWN, whatIf.refusal().get() + ".");
        }
        return switch (failure) {
            case HANG -> simulated(node, failure, List.of(NodeLosses.part(facts, node)));
            case BMC -> simulated(node, failure, FencingCase.BMC)
                    .orElseGet(() -> Cell.of(Status.NOT_APPLICABLE, node.name() + " is a virtual machine and has no BMC."));
            case NETWORK -> simulated(node, failure, FencingCase.NETWORK)
                    .orElseGet(() -> unknown(node, "The design has no management network."));
            case RACK -> simulated(node, failure, FencingCase.RACK)
                    .orElseGet(() -> unknown(node, "The design does not specify the rack of " + node.name() + "."));
        };
    }

    /// A node that cannot be fenced when it merely hangs cannot be fenced in a worse failure either.
    private Cell unknown(Node node, String reason) {
        Cell hanging = cell(node, Failure.HANG);
        return hanging.status() == Status.NOT_FENCED ? hanging : Cell.of(Status.UNKNOWN, reason);
    }

    private Optional<Cell> simulated(Node node, Failure failure, FencingCase together) {
        return together.parts(node, facts).map(parts -> simulated(node, failure, parts));
    }

    private Cell simulated(Node node, Failure failure, List<Part> failed) {
        FencingPrediction prediction = predictions.computeIfAbsent(failed,
                parts -> whatIf.fencingAfter(parts.stream().<Event>map(Event.Fail::new).toList()));
        return prediction.of(node.name()).map(target -> explained(node, failure, target)).orElseGet(() -> {
            if (!facts.fencing().isEnabled()) {
                return Cell.of(Status.NOT_FENCED, "Fencing is disabled for the whole cluster.");
            }
            if (NodeFenceability.of(facts, node).isImpossible()) {
                return Cell.of(Status.NOT_FENCED, "No fence device can fence " + node.name() + ".");
            }
            return prediction.clusterActs() ? Cell.of(Status.UNKNOWN, "The simulated cluster has no reason to fence " + node.name() + ".")
                    : Cell.of(Status.NOT_FENCED, "No partition with quorum remains, so no node starts fencing.");
        });
    }

    private Cell explained(Node node, Failure failure, FencingPrediction.Target target) {
        FencingOutcome fencing = target.fencing();
        Optional<Integer> level = result.setup().isLocked(node) ? fencing.level() : plannedLevel(node, fencing).or(fencing::level);
        List<String> skipped = skipped(node, failure, level.orElse(Integer.MAX_VALUE));
        List<String> reasons = Stream.concat(target.steps().stream().map(TimelineStep::text), skipped.stream()).toList();
        boolean unitIsDown = fencing.reason() instanceof FencingReason.Tried tried && tried.attempts().stream()
                .anyMatch(attempt -> attempt.reason() instanceof FenceFailure.Now now
                        && (now.kind() == FenceFailure.Kind.CONTROLLER_DEAD || now.kind() == FenceFailure.Kind.PDU_DEAD));
        if (!fencing.possible()) {
            return new Cell(Status.NOT_FENCED, Optional.empty(), Optional.empty(), reasons, unitIsDown, Verdict.WORKS);
        }
        if (fencing.devices().isEmpty() && !facts.fencing().isKnown()) {
            return Cell.of(Status.UNKNOWN, "The fence devices of the cluster are unknown.");
        }
        List<FencingMatrix.Way> ways = NodeFenceability.of(facts, node).levels();
        Verdict verdict = verdict(ways, fencing).orElse(null);
        if (verdict == null) {
            return Cell.of(Status.UNKNOWN, "The simulation fences " + node.name() + " without any of its fencing levels.");
        }
        List<String> explained = verdict.kind() == Verdict.Kind.WORKS ? reasons
                : Stream.concat(reasons.stream(), Stream.of("Verdict of this level: " + verdict.text() + ".")).toList();
        if (FenceEffects.of(facts).miss(node, fencing.devices()).isPresent()) {
            return new Cell(Status.NOT_FENCED, Optional.empty(), Optional.empty(), explained, unitIsDown, Verdict.WORKS);
        }
        return doubt(ways, failure, fencing).map(reason -> Cell.of(Status.UNKNOWN, "The design does not specify " + reason.text() + "."))
                .orElseGet(() -> new Cell(skipped.isEmpty() ? Status.FENCED : Status.LEVEL_SKIPPED, level,
                        Optional.of(target.steps().getLast().typical()), explained, unitIsDown, verdict));
    }

    /// The engine assumes that a level's conditions hold, so the matrix must supply them. Without a device, the watchdog has fenced.
    private static Optional<Verdict> verdict(List<FencingMatrix.Way> ways, FencingOutcome fencing) {
        List<String> devices = fencing.devices().isEmpty() ? List.of(Fencing.WATCHDOG) : fencing.devices();
        return ways.stream().filter(way -> way.devices().equals(devices)).map(FencingMatrix.Way::verdict).findFirst();
    }

    /// The number of the level in the setup. The node may have no fencing topology, or keep other indexes.
    private Optional<Integer> plannedLevel(Node node, FencingOutcome fencing) {
        List<PlannedLevel> levels = result.setup().levels();
        return IntStream.rangeClosed(1, levels.size()).boxed().filter(number -> fencing.possible()
                && result.devices(node, levels.get(number - 1).method()).stream().anyMatch(fencing.devices()::contains)).findFirst();
    }

    /// The engine assumes that unspecified parts work. That is no answer where the failure concerns exactly these parts.
    private static Optional<Verdict.Reason> doubt(List<FencingMatrix.Way> ways, Failure failure, FencingOutcome fencing) {
        return ways.stream().flatMap(way -> way.cells().stream()).filter(cell -> fencing.devices().contains(cell.device()))
                .flatMap(cell -> cell.verdict().reasons().stream())
                .filter(reason -> reason.cause() == Verdict.Cause.TARGETS_UNKNOWN
                        || failure == Failure.NETWORK && reason.cause() == Verdict.Cause.NETWORK_UNKNOWN
                        || failure == Failure.RACK && reason.cause() == Verdict.Cause.POWER_UNKNOWN)
                .findFirst();
    }

    private List<String> skipped(Node node, Failure failure, int before) {
        List<PlannedLevel> levels = result.setup().levels();
        return IntStream.range(0, Math.min(levels.size(), before - 1))
                .filter(index -> failure.spares(levels.get(index).method()) && result.setup().isIncomplete(levels.get(index), node)
                        && result.devices(node, levels.get(index).method()).isEmpty())
                .mapToObj(index -> "%s has no level %d (%s), because a value is missing.".formatted(node.name(), index + 1,
                        levels.get(index).method().title()))
                .toList();
    }
}
