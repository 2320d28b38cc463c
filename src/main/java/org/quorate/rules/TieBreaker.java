package org.quorate.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.paths.Outage;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.simulate.sweep.FailureList;

/// Words the problem of an even number of nodes. A tie breaker saves only one half, so it is no fix if a goal needs the other half too.
public final class TieBreaker {

    private static final String OPTION = "auto_tie_breaker";

    private TieBreaker() {
    }

    /// Returns the problem with the tie breaker as its fix, or else with the failure that the advisor must cure as its subject.
    public static Problem problem(String message, String because, Facts facts, Requirements required) {
        Edit edit = Remedy.setQuorumOption(OPTION, "1");
        Optional<FailureDomain> fatal = fatalHalf(facts, required, edit);
        Problem problem = Problem.of(message, fatal.map(FailureDomain::element).stream().toList()).atCluster(OPTION).because(because);
        return fatal
                .map(domain -> problem.because("A tie breaker does not keep quorum if %s fails, which a goal covers.".formatted(domain)))
                .orElseGet(() -> problem.fix(edit));
    }

    public static Set<Trait> traits(Problem problem) {
        return problem.subjects().isEmpty() ? Set.of() : Set.of(Trait.ADVISED, Trait.NO_MAJORITY);
    }

    private static Optional<FailureDomain> fatalHalf(Facts facts, Requirements required, Edit edit) {
        List<FailureDomain> halves = FailureDomains.of(facts).all().stream()
                .filter(domain -> FailureList.of(facts).kind(domain.element()).filter(required::mustSurvive).isPresent())
                .filter(domain -> takesHalf(facts, domain)).toList();
        if (halves.isEmpty()) {
            return Optional.empty();
        }
        Facts tried = Facts.withoutFixes(edit.apply(Design.of(facts.topology())).topology(), Optional.empty());
        return halves.stream().filter(domain -> !QuorumOutlook.of(tried).after(FailureDomains.of(tried).outage(domain)).isQuorate())
                .findFirst();
    }

    private static boolean takesHalf(Facts facts, FailureDomain domain) {
        Outage outage = FailureDomains.of(facts).outage(domain);
        return 2 * facts.nodes().clusterNodes().stream().filter(outage::works).count() == facts.nodes().clusterNodes().size();
    }
}
