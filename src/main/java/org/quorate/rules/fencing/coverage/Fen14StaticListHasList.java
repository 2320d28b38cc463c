package org.quorate.rules.fencing.coverage;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.ClusterPart;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.fencing.TargetRemedy;

final class Fen14StaticListHasList extends BuiltInRule {

    Fen14StaticListHasList() {
        super(declare("FEN-14").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().filter(Fen14StaticListHasList::lacksList).map(device -> problem(facts, device));
    }

    private static boolean lacksList(FenceDevice device) {
        FenceTargets targets = TargetRemedy.targets(device);
        return targets.hostCheck().filter("static-list"::equals).isPresent() && !targets.hasPacemakerList();
    }

    private static Problem problem(Facts facts, FenceDevice device) {
        Problem problem = Problem.of(device.name() + " has pcmk_host_check=static-list, but no pcmk_host_list or pcmk_host_map.",
                device.primitive().id()).at(FenceTargets.HOST_CHECK).because("The device has no targets and cannot fence any node.");
        // Without the check and without a list, these devices would report success for every node.
        if (!device.listed() && (device.agent().isSingleTarget() || device.agent() == FenceAgent.PRETENCE)) {
            return Fen13SingleTargetNamed.nodeBehind(facts, device).filter(_ -> device.agent().isSingleTarget())
                    .map(node -> problem.fix(TargetRemedy.limitTo(device, node.name()))).orElse(problem);
        }
        return problem.fix(ResourceRemedy.removeParameter(device.primitive(), FenceTargets.HOST_CHECK));
    }
}
