package org.quorate.rules.fencing.levels;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.fencing.Outlets;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.fencing.FenceRemedy;
import org.quorate.rules.fencing.TargetRemedy;
import org.quorate.simulate.fencing.FencingBuilder;

final class Fen22LevelDeviceCoversTarget extends BuiltInRule {

    Fen22LevelDeviceCoversTarget() {
        super(declare("FEN-22").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return FencingMatrix.of(facts).byDevice().flatMap(row -> row.ways().stream().flatMap(way -> way.level().stream()
                .flatMap(level -> way.cells().stream().filter(cell -> cell.verdict().has(Cause.NOT_A_TARGET))
                        .map(cell -> problem(facts, row, level, cell)))));
    }

    private static Problem problem(Facts facts, FencingMatrix.ByDevice row, FencingLevel level, FencingMatrix.Cell cell) {
        FenceDevice device = facts.fencing().device(cell.device()).orElseThrow();
        String node = row.node().name();
        Problem problem = Problem.of("Fencing level %s uses %s, which does not target %s.".formatted(level.name(), device.name(), node),
                level.id(), device.primitive().id()).atValue(device.name())
                .because("The level always fails for this node.");
        List<String> outlets = facts.fenceWiring().pdu(device)
                .flatMap(pdu -> facts.topology().find(row.node().machine(), Host.class).map(host -> Outlets.on(pdu, host))).orElse(List.of());
        Problem extended = (outlets.isEmpty() ? TargetRemedy.add(device, node) : TargetRemedy.setOutlets(device, node, outlets))
                .map(edit -> edit.completed(FencingBuilder::complete)).map(problem::fix).orElse(problem);
        boolean forOne = level.target() instanceof FencingLevel.NodeTarget;
        return forOne ? FenceRemedy.offerRemoval(extended, facts, level, device.name()) : extended;
    }
}
