package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;
import org.quorate.rules.catalogue.RuleCatalogue;

class FindingEntryTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    /// No fix is tried, as in a large design.
    private static List<FindingEntry> entries(Design design, String rules) {
        Facts facts = Facts.of(design.topology());
        List<Finding> findings = CHECKER.check(design, facts, id -> id.matches(rules)).findings();
        List<FindingEntry> entries =
                FindingEntry.of(findings.stream().map(each -> new Cause(each, List.of())).toList(), facts, CHECKER.rules());
        assertThat(entries).flatMap(FindingEntry::findings).containsExactlyInAnyOrderElementsOf(findings);
        return entries;
    }

    private static LocationConstraint ban(String resource, String node) {
        String name = "cli-ban-%s-on-%s".formatted(resource, node);
        return new LocationConstraint(Designs.id(name), name, new LocationConstraint.Named(resource), Optional.empty(),
                new LocationConstraint.OnNode(node, new Score("-INFINITY")), Optional.empty(), Foreign.NONE);
    }

    private static List<String> rules(FindingEntry entry) {
        return entry.findings().stream().map(Finding::rule).toList();
    }

    @Test
    void aFixIsRepeatedOnlyIfItDiffers() {
        Design design = Designs.cluster().nodes(2).fence("power1", "fence_ipmilan", "node1").meta("power1", "target-role", "Stopped")
                .fence("power2", "fence_ipmilan", "node2").meta("power2", "target-role", "Stopped").design();

        List<FindingEntry.Part> parts = entries(design, "FEN-17").getFirst().parts(design.topology().elements(), CHECKER.rules());

        assertThat(parts).map(FindingEntry.Part::hasNewFix).containsExactly(true, true);
        assertThat(parts.getLast().reasons()).noneMatch(parts.getFirst().reasons()::contains);
    }

    @Test
    void whatIsConfiguredForAbsentNodesIsOneEntry() {
        Design design = Designs.cluster().nodes(3).fence("power-oak", "fence_ipmilan", "oak")
                .meta("power-oak", "target-role", "Stopped")
                .fence("power-elm", "fence_ipmilan", "elm").fence("power1", "fence_ipmilan", "node1")
                .meta("power1", "target-role", "Stopped")
                .level("elm", 1, "power-elm").location("power-oak", "oak", "-INFINITY").design();

        List<FindingEntry> entries = entries(design, "FEN-(09|17|21)|RES-05");

        assertThat(entries).map(FindingEntryTest::rules)
                .containsExactly(List.of("FEN-09", "FEN-09", "FEN-21", "RES-05", "FEN-17"), List.of("FEN-17"));
        assertThat(entries.getFirst().commonCause()).contains("The cluster has no nodes elm and oak, which causes 5 findings");
        assertThat(entries.getFirst().hasOneFix()).isFalse();
        assertThat(entries.getFirst().folded(design.topology().elements())).map(each -> each.findings().size()).containsExactly(2, 1, 1, 1);
    }

    @Test
    void aMisspeltNameIsNoAbsentNode() {
        Design design = Designs.cluster().nodes(3).fence("power1", "fence_ipmilan", "node01")
                .meta("power1", "target-role", "Stopped").design();

        assertThat(entries(design, "FEN-(09|17)")).map(FindingEntryTest::rules).containsExactly(List.of("FEN-09"), List.of("FEN-17"));
    }

    @Test
    void leftOverBansAreOneEntry() {
        Design design = Designs.cluster().nodes(4).resource("web", "ocf:heartbeat:Dummy").resource("db", "ocf:heartbeat:Dummy")
                .with(ban("web", "node1")).with(ban("db", "node1"))
                .with(ban("web", "node2")).design();

        assertThat(entries(design, "OPS-03")).map(entry -> entry.findings().size()).containsExactly(3);
    }

    @Test
    void severityAndThenHarmOrderTheEntries() {
        Design design = Designs.cluster().nodes(3).property("no-quorum-policy", "ignore").resource("web", "ocf:heartbeat:Dummy")
                .with(ban("web", "node1")).location("web", "oak", "10")
                .location("web", "elm", "10").design();

        List<FindingEntry> entries = entries(design, "FEN-02|OPS-03|QUO-22|RES-05");

        assertThat(entries).map(entry -> entry.finding().rule()).containsExactly("QUO-22", "FEN-02", "RES-05", "OPS-03");
        assertThat(entries.getFirst().harm(CHECKER.rules())).isEqualTo(Optional.of(Harm.DATA_DAMAGED));
        assertThat(entries.getLast().severity()).isEqualTo(Severity.WARNING);
    }

    @Test
    void aPinnedVirtualMachineIsOneEntry() {
        Design design = Designs.cluster().nodes(2).guest("vm1", "guest1").location("vm1", "node2", "-INFINITY").design();

        assertThat(entries(design, "RES-28|DOM-07")).singleElement()
                .satisfies(entry -> assertThat(rules(entry)).containsExactlyInAnyOrder("RES-28", "DOM-07"));
    }
}
