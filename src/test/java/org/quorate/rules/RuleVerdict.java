package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.Designs;
import org.quorate.Stated;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.Requirements;

/// What one rule says of one design, with the assertions that the tests of rules share:
///
/// ```java
/// RuleVerdict.of(new Quo04TwoNodeOnlyForTwo(), design).finds(on().at("two_node").stating("3")).everyFixRemoves();
/// ```
public final class RuleVerdict {

    private final Rule rule;
    private final Design design;
    private final List<Problem> problems;

    private RuleVerdict(Rule rule, Design design) {
        this.rule = rule;
        this.design = design;
        problems = problems(design);
        holdWithoutNodes();
        List<Finding> findings = problems.stream()
                .map(problem -> problem.finding(rule, problem.severity().orElseGet(() -> rule.page().severity()))).toList();
        PredictionLaw.hold(design, findings);
        findings.forEach(finding -> assertThat(rule.page().why(finding)).as("the page has a reason for: %s %s", rule.id(), finding.message())
                .doesNotStartWith("- "));
        findings.stream().filter(finding -> finding.fixes().isEmpty()).forEach(finding ->
                assertThat(rule.page().fix(finding)).as("the page has a remedy for: %s %s", rule.id(), finding.message()).doesNotStartWith("- "));
    }

    public static RuleVerdict of(Rule rule, Designs designs) {
        return new RuleVerdict(rule, designs.design());
    }

    public static RuleVerdict of(Rule rule, Design design) {
        return new RuleVerdict(rule, design);
    }

    /// For a standard rule, by its id.
    public static RuleVerdict of(String id, Design design) {
        return new RuleVerdict(RuleCatalogue.standard().checks().stream().filter(rule -> rule.id().equals(id)).findFirst().orElseThrow(),
                design);
    }

    /// A rule that judges although no node is known finds only what it finds with them, where it may say more of it.
    private void holdWithoutNodes() {
        Topology topology = design.topology();
        if (!topology.cluster().unknown().isEmpty() || missing(design, Facts.of(topology)).isPresent()) {
            return;
        }
        Design without = RequiredInputsTest.withoutNodes(design);
        if (rule.declaration().inputs.lacking(rule.id(),  Facts.of(without.topology())).isEmpty()) {
            assertThat(problems(without)).as("%s without nodes", rule.id()).allMatch(less -> problems.stream()
                    .anyMatch(more -> more.subjects().containsAll(less.subjects()) && more.target().equals(less.target())
                            && more.caseId().equals(less.caseId())));
        }
    }

    private List<Problem> problems(Design judged) {
        Facts facts = Facts.of(judged.topology());
        return missing(judged, facts).isPresent() ? List.of()
                : rule instanceof RequirementRule reader ? reader.check(facts, new Requirements(facts, judged)).toList()
                : rule.check(facts).toList();
    }

    private Optional<String> missing(Design judged, Facts facts) {
        return rule instanceof RequirementRule reader ? reader.missing(facts, new Requirements(facts, judged)) : rule.missing(facts);
    }

    /// These problems, in this order, and no others.
    public RuleVerdict finds(ExpectedProblem first, ExpectedProblem... more) {
        List<ExpectedProblem> expected = Stream.concat(Stream.of(first), Stream.of(more)).toList();
        assertThat(problems).extracting(Problem::message).hasSameSizeAs(expected);
        IntStream.range(0, expected.size()).forEach(i -> expected.get(i).verify(problems.get(i)));
        return this;
    }

    public Problem first() {
        return problems.getFirst();
    }

    public void findsNothing() {
        assertThat(problems).isEmpty();
    }

    /// The subjects of the first problem, by their ids.
    public RuleVerdict about(String... ids) {
        assertThat(problems.getFirst().subjects()).extracting(ElementId::value).containsExactly(ids);
        return this;
    }

    /// Names and numbers in the facts that the first problem follows from.
    public RuleVerdict cites(String... values) {
        Stated.assertIn(String.join("\n", problems.getFirst().because()), values);
        return this;
    }

    /// The number of facts that the first problem follows from.
    public RuleVerdict hasReasons(int count) {
        assertThat(problems.getFirst().because()).hasSize(count);
        return this;
    }

    /// These fixes of all problems, in this order, and no others.
    public RuleVerdict offers(ExpectedFix... expected) {
        ExpectedFix.verify(design, problems.stream().flatMap(problem -> problem.fixes().stream()).toList(), expected);
        return this;
    }

    /// The severity that the rule itself gives the first problem, other than its page's.
    public RuleVerdict as(Severity severity) {
        assertThat(problems.getFirst().severity()).contains(severity);
        return this;
    }

    /// No problem offers a fix.
    public void offersNothing() {
        assertThat(problems).allMatch(problem -> problem.fixes().isEmpty());
    }

    /// At least one problem offers a fix, and each fix removes the problem that offers it.
    public RuleVerdict everyFixRemoves() {
        assertThat(problems).anyMatch(problem -> !problem.fixes().isEmpty());
        for (Problem problem : problems) {
            for (Fix fix : problem.fixes()) {
                assertThat(problems(fix.edit().apply(design))).as(fix.label()).extracting(Problem::message).doesNotContain(problem.message());
            }
        }
        return this;
    }

    /// The rule is skipped for lack of this data.
    ///
    /// @param values names that its reason must contain
    public void lacks(MissingData data, String... values) {
        Facts facts = Facts.of(design.topology());
        assertThat(missing(design, facts)).hasValueSatisfying(reason -> Stated.assertIn(reason, values));
        assertThat(rule.missingData(facts)).isEqualTo(data);
    }
}
