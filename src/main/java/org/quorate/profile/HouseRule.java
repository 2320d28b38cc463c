package org.quorate.profile;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Known;
import org.quorate.finding.Severity;
import org.quorate.rules.Harm;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.rules.RulePage;

/// A rule of a team, as a condition on facts. What is not known breaks no rule.
///
/// @param says     what the rule asks for, a sentence
/// @param subjects what it judges
/// @param where    which of them; a key and what its value is
/// @param require  what has to be so for each of these
record HouseRule(String id, Severity severity, Optional<Harm> harm, String says, String why, Subjects subjects,
        Map<String, Condition> where,
        Map<String, Condition> require) implements Rule {

    @Override
    public RulePage page() {
        String reason = why.isEmpty() ? "Your team's profile requires this." : why;
        String markdown = "# %s %s\n\n- Severity: %s\n- Kind: custom rule\n\n## Why\n\n%s\n".formatted(id, says, severity.word(), reason);
        return new RulePage(id, says, severity, RulePage.Kind.HOUSE, harm, says,
                Map.of("Why", reason, "Remedy", says, "Source", "the profile"), markdown);
    }

    @Override
    public Optional<String> missing(Facts facts) {
        if (!subjects.areKnown(facts)) {
            return Optional.of("The design does not specify its %s.".formatted(subjects.word()));
        }
        List<Subject> judged = subjects.in(facts).toList();
        List<String> unknown = Stream.concat(where.keySet().stream(), require.keySet().stream())
                .filter(key -> !judged.isEmpty() && judged.stream().allMatch(subject -> subject.fact(key).isUnknown()))
                .toList();
        return unknown.containsAll(require.keySet()) || where.keySet().stream().anyMatch(unknown::contains)
                ? unknown.stream().findFirst().map("The design does not specify %s."::formatted)
                : Optional.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return subjects.in(facts).filter(subject -> where.entrySet().stream().allMatch(entry -> {
            Known<String> fact = subject.fact(entry.getKey());
            return !fact.isUnknown() && entry.getValue().holds(fact.value());
        })).flatMap(this::broken);
    }

    private Stream<Problem> broken(Subject subject) {
        List<String> wrong = require.entrySet().stream().flatMap(entry -> {
            Known<String> fact = subject.fact(entry.getKey());
            return fact.isUnknown() || entry.getValue().holds(fact.value()) ? Stream.empty()
                    : Stream.of("%s is %s; expected: %s.".formatted(entry.getKey(), fact.value().orElse("not set"), entry.getValue()));
        }).toList();
        String message = "%s violates a custom rule: %s".formatted(subject.called(), says);
        Problem problem = Problem.of(message, subject.elements()).because(wrong).withCase("requirement");
        return wrong.isEmpty() ? Stream.empty() : Stream.of(subject.value().map(problem::atValue).orElse(problem));
    }
}
