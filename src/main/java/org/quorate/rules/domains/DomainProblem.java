package org.quorate.rules.domains;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.finding.FindingTarget;
import org.quorate.model.ElementId;
import org.quorate.rules.Problem;

/// Pairs a problem with the failure domain that causes it, to report a site and its only rack once.
///
/// @param problem has the domain as its first subject
record DomainProblem(FailureDomain domain, Problem problem) {

    static Stream<Problem> merged(Stream<DomainProblem> all) {
        return Problem.byCause(all.toList(), DomainProblem::cause, DomainProblem::describe);
    }

    private Object cause() {
        boolean isLocation = domain.kind() == FailureDomain.Kind.SITE || domain.kind() == FailureDomain.Kind.RACK;
        return !isLocation || domain.machines().isEmpty() ? domain.element()
                : List.of(Set.copyOf(domain.machines()), problem.subjects().stream().skip(1).toList());
    }

    private static Problem describe(List<DomainProblem> same) {
        List<DomainProblem> rackFirst = same.stream().sorted(Comparator.comparing(each -> each.domain.kind() == FailureDomain.Kind.SITE))
                .toList();
        Problem rack = rackFirst.getFirst().problem;
        DomainProblem site = rackFirst.getLast();
        if (same.size() == 1) {
            return rack;
        }
        List<ElementId> subjects = Stream.concat(rack.subjects().stream(), Stream.of(site.domain.element())).toList();
        return new Problem(rack.message(), subjects, rack.because(), rack.fixes(), rack.severity(), Optional.empty(), Optional.empty(),
                Optional.empty(), FindingTarget.of(subjects), Optional.empty())
                .because("The same applies to %s, which has no other hosts.".formatted(site.domain));
    }
}
