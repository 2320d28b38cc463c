package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.OptionHistory;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Quo24SuicideNeedsFencing extends BuiltInRule {

    Quo24SuicideNeedsFencing() {
        super(declare("QUO-24").inputs(RequiredInputs.CIB.andNodeList()).goalImpact(GoalImpact.SIMULATED)
                .fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().cluster().property("no-quorum-policy")
                .filter(policy -> OptionHistory.commonValue("no-quorum-policy", policy).equalsIgnoreCase("suicide"))
                .filter(_ -> !facts.fencing().isEnabled()).stream()
                .map(policy -> Problem.of("no-quorum-policy is %s, but fencing is disabled.".formatted(policy)).at("no-quorum-policy")
                        .because("Pacemaker uses no-quorum-policy=stop instead.")
                        .fix(Remedy.setProperty(facts.topology().cluster().spelling("stonith-enabled"), "true"))
                        .fix(Remedy.setProperty("no-quorum-policy", "stop")));
    }
}
