package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;

/// Describes a problem by ids and values, so that its test does not depend on the wording. What is not specified must be absent.
public record ExpectedProblem(List<String> subjects, Optional<String> caseId, Optional<String> option, Optional<Severity> severity,
        List<String> values) {

    /// @param subjects element ids; none for the cluster as a whole
    public static ExpectedProblem on(String... subjects) {
        return new ExpectedProblem(List.of(subjects), Optional.empty(), Optional.empty(), Optional.empty(), List.of());
    }

    public ExpectedProblem ofCase(String id) {
        return new ExpectedProblem(subjects, Optional.of(id), option, severity, values);
    }

    public ExpectedProblem at(String name) {
        return new ExpectedProblem(subjects, caseId, Optional.of(name), severity, values);
    }

    /// With a severity other than that of the rule's page.
    public ExpectedProblem as(Severity other) {
        return new ExpectedProblem(subjects, caseId, option, Optional.of(other), values);
    }

    /// With names and numbers that the message must contain.
    public ExpectedProblem stating(String... stated) {
        return new ExpectedProblem(subjects, caseId, option, severity, List.of(stated));
    }

    void verify(Problem problem) {
        List<String> stated = values.stream()
                .filter(value -> Pattern.compile("(?<!\\w)" + Pattern.quote(value) + "(?!\\w)").matcher(problem.message()).find()).toList();
        assertThat(new ExpectedProblem(problem.subjects().stream().map(ElementId::value).toList(), problem.caseId(),
                problem.target().option(), problem.severity(), stated)).as(problem.message()).isEqualTo(this);
    }
}
