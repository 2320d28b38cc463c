package org.quorate.rules.fencing.coverage;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.FencingLevel;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.fencing.FenceRemedy;

final class Fen05GuestsAreNoTargets extends BuiltInRule {

    private static final String IMPACT = "This has no effect: Pacemaker fences a guest node by restarting its virtual machine.";

    Fen05GuestsAreNoTargets() {
        super(declare("FEN-05").goalImpact(GoalImpact.HARMLESS).inputs(RequiredInputs.CIB.andNodes()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        // REM-03 and REM-05 speak of a name that another node has, too
        return facts.nodes().of(Node.Kind.GUEST).filter(guest -> facts.nodes().all().stream()
                .noneMatch(node -> node.kind() != Node.Kind.GUEST && node.name().equalsIgnoreCase(guest.name())))
                .flatMap(guest -> Stream.concat(devices(facts, guest), levels(facts, guest)));
    }

    private static Stream<Problem> devices(Facts facts, Node guest) {
        return facts.fencing().devices().stream().filter(device -> device.reach(guest.name()) == FenceDevice.Reach.YES)
                .map(device -> FenceRemedy.offerRemoval(Problem.of(device.name() + " targets guest node " + guest.name() + ".",
                        device.primitive().id(), guest.element()).atValue(guest.name())
                        .because(IMPACT), facts, device, guest.name()));
    }

    private static Stream<Problem> levels(Facts facts, Node guest) {
        return facts.topology().all(FencingLevel.class).filter(level -> level.target().equals(new FencingLevel.NodeTarget(guest.name())))
                .map(level -> Problem.of("Fencing level " + level.name() + " targets guest node " + guest.name() + ".", level.id(),
                        guest.element())
                        .because(IMPACT)
                        .fix(FenceRemedy.removeLevel(level)));
    }
}
