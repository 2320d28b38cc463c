package org.quorate.rules.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Distribution;
import org.quorate.model.DistributionDefaults;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Ops23PathsFitPlatform extends BuiltInRule {

    Ops23PathsFitPlatform() {
        super(declare("OPS-23").inputs(RequiredInputs.ANY_FILE.only()).warnsOfFailedRecovery().goalImpact(GoalImpact.RESTART));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Optional<Distribution> distribution = facts.software().distribution();
        if (distribution.isEmpty()) {
            return Stream.empty();
        }
        DistributionDefaults defaults = new DistributionDefaults(distribution);
        String platform = distribution.get().title();
        List<Problem> problems = new ArrayList<>();
        for (Primitive resource : facts.topology().all(Primitive.class).filter(Ops23PathsFitPlatform::usesOnlyDefaults).toList()) {
            if (!defaults.completed(resource).equals(resource)) {
                String message = "%s has no parameters, but the default paths of %s do not fit %s.".formatted(resource.name(),
                        resource.agent(), platform);
                problems.add(Problem.of(message, resource.id()).because("The resource can fail to start.")
                        .choice(Remedy.change("Set the paths of " + platform, resource.id(), Primitive.class, defaults::completed)));
            }
        }
        return problems.stream();
    }

    /// Any parameter shows that the administrator has looked at the installation.
    private static boolean usesOnlyDefaults(Primitive resource) {
        return resource.instanceAttributes().isEmpty() && resource.template().isEmpty();
    }
}
