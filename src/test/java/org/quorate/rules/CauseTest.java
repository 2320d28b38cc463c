package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;

class CauseTest {

    private final Checker checker = new Checker(RuleCatalogue.standard());

    private List<Cause> causes(Design design) {
        return Cause.of(checker, design, checker.check(design));
    }

    @Test
    void everyFindingIsInOneGroup() {
        Design design = Designs.cluster().nodes(4).quorum("two_node", "1").property("no-quorum-policy", "ignore").design();

        assertThat(causes(design).stream().flatMap(cause -> Stream.concat(Stream.of(cause.finding()),
                cause.consequences().stream())).map(Finding::message))
                .containsExactlyInAnyOrderElementsOf(checker.check(design).findings().stream().map(Finding::message).toList());
    }

    /// Two rules that look at the nodes: one has a remedy, which takes a node away; the other counts the nodes.
    @Test
    void aFindingThatIsOnlyWordedAnewIsNoConsequence() {
        Rules rules = RuleCatalogue.standard().with(List.of(
                rule("ABC-01", facts -> facts.topology().all(ClusterNode.class).filter(node -> node.name().equals("old"))
                        .map(node -> Problem.of("A node is old.", node.id()).fix(Remedy.remove(node)))),
                rule("ABC-02", facts -> Stream.of(Problem.of("There are " + facts.topology().all(ClusterNode.class).count() + " nodes."))),
                rule("ABC-03", facts -> facts.topology().all(ClusterNode.class).filter(node -> node.name().equals("old"))
                        .map(node -> Problem.of("It is slow, too.", node.id())))));
        Checker two = new Checker(rules, Map.of(), LocalDate::now);
        Design design = Designs.cluster().node("old").node("new").node("newer").design();

        assertThat(Cause.of(two, design, two.check(design))).filteredOn(cause -> cause.finding().rule().equals("ABC-01")).singleElement()
                .satisfies(cause -> assertThat(cause.consequences()).extracting(Finding::rule).contains("ABC-03").doesNotContain("ABC-02"));
    }

    @Test
    void twoFindingsThatReadAlikeAreTwo() {
        Rules rules = RuleCatalogue.standard().with(List.of(rule("ABC-01", _ -> Stream.of(Problem.of("Twice."), Problem.of("Twice.")))));
        Checker twice = new Checker(rules, Map.of(), LocalDate::now);
        Design design = Designs.cluster().nodes(3).design();

        assertThat(Cause.of(twice, design, twice.check(design))).filteredOn(cause -> cause.finding().rule().equals("ABC-01")).hasSize(2);
    }

    private static Rule rule(String id, Function<Facts, Stream<Problem>> check) {
        return new Rule() {
            @Override
            public String id() {
                return id;
            }

            @Override
            public RulePage page() {
                return new RulePage(id, id, Severity.ERROR, RulePage.Kind.HOUSE, Optional.empty(), id, Map.of(), "");
            }

            @Override
            public Stream<Problem> check(Facts facts) {
                return check.apply(facts);
            }
        };
    }

    @Test
    void levelsWithOneIgnoredDeviceAreOneCorrection() {
        Design design = Designs.cluster().nodes(3).fence("watchdog", "fence_watchdog", "node1", "node2").level("node1", 1, "watchdog")
                .level("node2", 1, "watchdog").design();
        assertThat(causes(design)).filteredOn(cause -> cause.findings().anyMatch(each -> each.rule().equals("FEN-21"))).hasSize(1);
    }
}
