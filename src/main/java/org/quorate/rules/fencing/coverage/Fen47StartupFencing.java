package org.quorate.rules.fencing.coverage;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.CibBoolean;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Fen47StartupFencing extends BuiltInRule {

    Fen47StartupFencing() {
        super(declare("FEN-47").inputs(RequiredInputs.CIB.only()).goalImpact(GoalImpact.FENCING).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().cluster().property("startup-fencing").filter(CibBoolean::isFalse).stream()
                .map(_ -> Problem.of("startup-fencing is false, so nodes that are unseen at cluster start are not fenced.")
                        .at("startup-fencing")
                        .because("An unreachable node may still run resources, which then start a second time.")
                        .fix(Remedy.removeProperty("startup-fencing")));
    }
}
