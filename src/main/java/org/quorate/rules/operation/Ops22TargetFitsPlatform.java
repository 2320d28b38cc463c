package org.quorate.rules.operation;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Distribution;
import org.quorate.model.TargetVersions;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Ops22TargetFitsPlatform extends BuiltInRule {

    Ops22TargetFitsPlatform() {
        super(declare("OPS-22").goalImpact(GoalImpact.HARMLESS).inputs(RequiredInputs.ANY_FILE.only()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.software().hasTarget()) {
            return Stream.empty();
        }
        return facts.software().distribution().flatMap(distribution -> problem(facts, distribution)).stream();
    }

    private static Optional<Problem> problem(Facts facts, Distribution distribution) {
        String message;
        if (!hasSeries(distribution, facts.software().pacemakerLabel())) {
            message = "The design is for Pacemaker %s, but %s has %s.".formatted(facts.version(), distribution.title(),
                    distribution.pacemaker());
        } else if (distribution.pcs().filter(own -> !facts.software().pcs().contains(own)).isPresent()) {
            message = "The design is for pcs %s, but %s has %s.".formatted(facts.software().pcs(), distribution.title(),
                    distribution.shell());
        } else {
            return Optional.empty();
        }
        TargetVersions packaged = new TargetVersions(Optional.of(distribution.pacemaker()), distribution.pcs());
        return Optional.of(Problem.of(message).because("The exports can use options and commands that the nodes do not support.")
                .choice(Edit.of("Use the versions of " + distribution.title(), design -> design.withTarget(packaged))));
    }

    /// Any minor release counts, because a platform such as `RHEL 8` names none.
    private static boolean hasSeries(Distribution distribution, String pacemaker) {
        String series = pacemaker.replaceFirst("^(\\d+\\.\\d+).*", "$1") + ".";
        return Distribution.all().stream().anyMatch(each -> each.id().equals(distribution.id()) && each.pacemaker().startsWith(series));
    }
}
