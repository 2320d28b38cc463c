package org.quorate.rules.fencing.levels;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.fencing.FenceRemedy;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Fen24AllOutletsInOneLevel extends BuiltInRule {

    Fen24AllOutletsInOneLevel() {
        super(declare("FEN-24").missingData(MissingData.POWER_SUPPLIES).goalImpact(GoalImpact.FENCING).traits(Trait.FENCING_METHOD)
                .fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        boolean known = facts.topology().all(Host.class).anyMatch(host -> !host.supplies().isEmpty());
        boolean asked = facts.fencing().devices().stream().anyMatch(device -> device.agent() == FenceAgent.OUTLET);
        return known || !asked ? Optional.empty() : Optional.of("The design does not specify the power connections of the hosts.");
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<PartialCut> cuts = FencingMatrix.of(facts).byDevice()
                .flatMap(row -> row.ways().stream().filter(way -> way.verdict().has(Cause.PART_OF_POWER)).limit(1)
                        .map(way -> new PartialCut(row, way, outlets(facts, row.node())))).toList();
        return Problem.byCause(cuts, cut -> List.of(cut.devices(), cut.outlets()), same -> problem(facts, same));
    }

    /// @param outlets the devices that together cut all power of the node; empty: there are not enough
    private record PartialCut(FencingMatrix.ByDevice row, FencingMatrix.Way way, List<String> outlets) {

        List<String> devices() {
            return way.cells().stream().map(FencingMatrix.Cell::device).toList();
        }
    }

    private static List<String> outlets(Facts facts, Node node) {
        List<String> outlets = facts.fencing().devices().stream().filter(device -> device.enabled() && device.agent() == FenceAgent.OUTLET
                && device.reach(node.name()) == FenceDevice.Reach.YES).map(FenceDevice::name).toList();
        return FencePaths.of(facts).cutsAllPower(outlets, node) ? outlets : List.of();
    }

    private static Problem problem(Facts facts, List<PartialCut> same) {
        PartialCut first = same.getFirst();
        String nodes = Names.listed(same.stream().map(cut -> cut.row().node().name()).toList(), 4);
        Problem problem = Problem.of("Fencing %s with %s does not cut all %s power supplies.".formatted(nodes,
                String.join(" and ", first.devices()), Count.form(same.size(), "its", "their")),
                same.stream().map(cut -> cut.row().node().element()).toList())
                .because("The cluster would treat the running node as off, so its resources could start twice and corrupt data.");
        for (Verdict.Reason reason : first.way().verdict().reasons()) {
            problem = reason.cause() == Cause.PART_OF_POWER ? problem.because(reason.text() + ".") : problem;
        }
        String label = "Put " + String.join(" and ", first.outlets()) + " into one fencing level of " + nodes;
        List<Node> withoutLevels = same.stream().filter(cut -> cut.way().level().isEmpty()).map(cut -> cut.row().node()).toList();
        List<Edit> merges = same.stream().filter(cut -> cut.way().level().isPresent())
                .flatMap(cut -> merge(facts, cut.row(), cut.outlets(), label).stream()).toList();
        return first.outlets().isEmpty() || withoutLevels.size() + merges.size() < same.size() ? problem
                : problem.fix(merges.stream().reduce(FenceRemedy.addLevels(label, withoutLevels, _ -> List.of(first.outlets())), Edit::then));
    }

    /// Completes the first incomplete level, and removes the others. Empty: other nodes share the level and
    /// need other PDUs.
    private static Optional<Edit> merge(Facts facts, FencingMatrix.ByDevice row, List<String> outlets, String label) {
        List<FencingLevel> partial = row.ways().stream()
                .filter(way -> way.verdict().has(Cause.PART_OF_POWER)).flatMap(way -> way.level().stream()).toList();
        boolean fitsAll = partial.getFirst().target() instanceof FencingLevel.NodeTarget || FencingMatrix.of(facts).byDevice()
                .filter(other -> facts.fencing().levels(other.node().name()).contains(partial.getFirst()))
                .allMatch(other -> outlets(facts, other.node()).equals(outlets));
        Edit merged = FenceRemedy.setDevices(label, partial.getFirst(), outlets);
        return Optional.of(partial.stream().skip(1).map(FenceRemedy::removeLevel).reduce(merged, Edit::then)).filter(_ -> fitsAll);
    }
}
