package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.quorate.Stated;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;

/// Describes a problem by ids and values, so that its test does not depend on the wording. What is not specified must be absent.
public record ExpectedProblem(List<String> subjects, Optional<String> caseId, Optional<String> option, Optional<Severity> severity,
        List<String> values, List<String> omitted) {

    /// @param subjects element ids; none for the cluster as a whole
    public static ExpectedProblem on(String... subjects) {
        return new ExpectedProblem(List.of(subjects), Optional.empty(), Optional.empty(), Optional.empty(), List.of(), List.of());
    }

    public ExpectedProblem ofCase(String id) {
        return new ExpectedProblem(subjects, Optional.of(id), option, severity, values, omitted);
    }

    public ExpectedProblem at(String name) {
        return new ExpectedProblem(subjects, caseId, Optional.of(name), severity, values, omitted);
    }

    /// With a severity other than that of the rule's page.
    public ExpectedProblem as(Severity other) {
        return new ExpectedProblem(subjects, caseId, option, Optional.of(other), values, omitted);
    }

    /// With names and numbers that the message must contain.
    public ExpectedProblem stating(String... stated) {
        return new ExpectedProblem(subjects, caseId, option, severity, List.of(stated), omitted);
    }

    /// With names and numbers that the message must not contain.
    public ExpectedProblem omitting(String... absent) {
        return new ExpectedProblem(subjects, caseId, option, severity, values, List.of(absent));
    }

    void verify(Problem problem) {
        assertThat(new ExpectedProblem(problem.subjects().stream().map(ElementId::value).toList(), problem.caseId(),
                problem.target().option(), problem.severity(), Stated.in(problem.message(), values), omitted)).as(problem.message())
                .isEqualTo(this);
        assertThat(Stated.in(problem.message(), omitted)).as(problem.message()).isEmpty();
    }
}
