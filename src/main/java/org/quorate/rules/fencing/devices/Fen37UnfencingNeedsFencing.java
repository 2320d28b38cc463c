package org.quorate.rules.fencing.devices;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Fen37UnfencingNeedsFencing extends BuiltInRule {

    Fen37UnfencingNeedsFencing() {
        super(declare("FEN-37").goalImpact(GoalImpact.FENCING).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().isEnabled() ? Stream.empty() : facts.topology().all(Primitive.class)
                .filter(primitive -> Stream.of("provides", "requires")
                        .anyMatch(name -> primitive.meta(name).filter("unfencing"::equals).isPresent()))
                .map(primitive -> Problem.of(primitive.name() + " relies on unfencing, but fencing is disabled.", primitive.id())
                        .atValue("unfencing")
                        .because("Pacemaker skips unfencing, so the shared storage is not protected.")
                        .fix(Remedy.setProperty(facts.topology().cluster().spelling("stonith-enabled"), "true")));
    }
}
