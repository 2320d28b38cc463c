package org.quorate.simulate.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlText;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.simulate.explain.Explanation.Answer;
import org.quorate.simulate.schedule.RandomCluster;
import org.quorate.simulate.schedule.ScoreSource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Fate;

class ExplainerTest {

    private static Designs cluster() {
        return Designs.cluster().hosts(3).fenceEach().resource("db").resource("web");
    }

    private static Explanation why(Designs design, String name) {
        return Explainer.of(design.facts()).explain(name).orElseThrow();
    }

    private static Outcome outcome(Facts facts, String event) throws UnclearEventException {
        return ScenarioRun.play(WhatIf.of(facts), List.of(List.of(event))).getLast();
    }

    private static Explanation why(Designs design, String name, String event) throws UnclearEventException {
        Facts facts = design.facts();
        return Explainer.after(facts, outcome(facts, event)).explain(name).orElseThrow();
    }

    /// Returns each merged row as `node1* 100 0 = 100`.
    private static List<String> rows(Answer answer) {
        return answer.table().merged().stream().map(row -> "%s%s %s = %s".formatted(row.label(), row.chosen() ? "*" : "",
                answer.table().sources().stream().map(source -> row.cell(source).text()).collect(Collectors.joining(" ")), row.totalText()))
                .toList();
    }

    @Test
    void aDependentAddsItsScoresToThePrimary() {
        Answer db = why(cluster().location("db", "node2", "200").location("web", "node2", "50").location("db", "node3", "-INFINITY")
                .colocation("web", "db", "INFINITY"), "db").placement();

        assertThat(db.ground()).isEqualTo(Ground.LOCATION);
        assertThat(rows(db)).containsExactly("node2* 200 50 = 250", "node1 0 0 = 0", "node3 -INFINITY 0 = -INFINITY");
        assertThat(db.table().rows().getFirst().cell(ScoreSource.LOCATION).constraints()).containsExactly("loc-db-node2");
        assertThat(db.table().rows().getFirst().cell(ScoreSource.COLOCATION).constraints()).containsExactly("col-web-db");
    }

    @Test
    void anExcludedNodeStillShowsItsOtherTerms() {
        Answer web = why(cluster().location("db", "node2", "200").location("web", "node3", "-INFINITY").location("web", "node1", "100")
                .colocation("web", "db", "INFINITY"), "web").placement();

        assertThat(web.ground()).isEqualTo(Ground.COLOCATION);
        assertThat(rows(web)).containsExactly("node2* 0 0 = 0", "node1 100 -INFINITY = -INFINITY", "node3 -INFINITY -INFINITY = -INFINITY");
    }

    @Test
    void stickinessHasAColumnOnlyIfItIsSet() {
        Answer sticky = why(cluster().meta("db", "resource-stickiness", "100"), "db").placement();

        assertThat(sticky.ground()).isEqualTo(Ground.STICKINESS);
        assertThat(sticky.table().sources()).containsExactly(ScoreSource.LOCATION, ScoreSource.COLOCATION, ScoreSource.STICKINESS);
        assertThat(why(cluster(), "db").placement().table().sources()).containsExactly(ScoreSource.LOCATION, ScoreSource.COLOCATION);
        assertThat(why(cluster(), "db").placement().ground()).isEqualTo(Ground.TIE);
    }

    @Test
    void utilizationExcludesANodeWithoutChangingItsScore() {
        Answer db = why(cluster().property("placement-strategy", "utilization").capacity("node1", "cpu", "1").capacity("node2", "cpu", "4")
                .capacity("node3", "cpu", "1").demand("db", "cpu", "2").location("db", "node1", "500"), "db").placement();

        assertThat(db.ground()).isEqualTo(Ground.ONLY_NODE);
        assertThat(rows(db)).containsExactly("node2* 0 0 = 0", "node1 500 0 = 500", "node3 0 0 = 0");
        assertThat(db.table().rows()).map(row -> row.first().fits()).containsExactly(true, false, false);
        assertThat(db.table().hasUtilization()).isTrue();
    }

    @Test
    void nodeHealthHasItsOwnColumn() {
        Answer db = why(cluster().property("node-health-strategy", "migrate-on-red").attribute("node1", "#health-disk", "red"), "db")
                .placement();

        assertThat(db.table().rows().getLast().cell(ScoreSource.HEALTH).text()).isEqualTo("-INFINITY");
    }

    @Test
    void aGuestNodeMeansItsVmAndEqualRowsMerge() {
        Explanation guest = why(cluster().guest("vm1", "guest1").guest("vm2", "guest2").guest("vm3", "guest3")
                .location("vm1", "node3", "10"), "guest1");

        assertThat(guest.resource()).isEqualTo("vm1");
        assertThat(rows(guest.placement())).startsWith("node3* 10 0 = 10", "node1 0 0 = 0", "node2 0 0 = 0");
        assertThat(guest.placement().table().merged().getLast().nodes()).containsExactlyInAnyOrder("guest1", "guest2", "guest3");
    }

    @Test
    void aCloneHasOneRowForEachNodeAndAPromotionTable() {
        Designs design = cluster().resource("state", "ocf:pacemaker:Stateful").clone("states", "state").meta("states", "promotable", "true")
                .meta("states", "clone-max", "2").location("states", "node3", "500").location("states", "node2", "100");

        Explanation clone = why(design, "states");

        assertThat(clone.placement().nodes()).containsExactly("node3", "node2");
        assertThat(clone.placement().ground()).isEqualTo(Ground.INSTANCE_LIMIT);
        assertThat(clone.promotion().orElseThrow().nodes()).containsExactly("node3");
        assertThat(clone.promotion().orElseThrow().table().sources()).contains(ScoreSource.PROMOTION);
    }

    @Test
    void aStoppedResourceNamesItsRootCause() {
        Explanation web = why(cluster().meta("db", "target-role", "Stopped").order("db", "web"), "web");

        assertThat(web.placement().ground()).isEqualTo(Ground.STOPPED);
        assertThat(web.placement().nodes()).isEmpty();
        assertThat(web.rootCause().orElseThrow().resource().name()).isEqualTo("db");
    }

    @Test
    void afterAFailureThePreferredNodeIsOffline() throws UnclearEventException {
        Answer db = why(cluster().location("db", "node1", "200").location("db", "node3", "100"), "db", "fail:node1").placement();

        assertThat(rows(db)).containsExactly("node3* 100 0 = 100", "node1 200 0 = 200", "node2 0 0 = 0");
        assertThat(db.table().rows().get(1).state()).contains("offline");
    }

    @Test
    @Tag("wording")
    void theTextNamesTheDecidingConstraint() throws UnclearEventException {
        Designs design = cluster().location("db", "node1", "200").location("db", "node3", "100").colocation("web", "db", "INFINITY");

        assertThat(why(design, "web").placement().text())
                .isEqualTo("web must run where db runs. That is node1 because of location constraint loc-db-node1.");
        assertThat(why(design, "db", "fail:node1").placement().text()).isEqualTo(
                "db runs on node3 because of location constraint loc-db-node3. The score is 100 there and 0 on node2. node1 is offline.");
    }

    @Test
    void everyInstanceOfRandomClustersIsExplainedWhereTheSimulationPlacesIt() throws UnusableFileException, UnclearEventException {
        for (int seed = 1; seed <= 20; seed++) {
            Facts facts = Facts.of(
                    Importer.read(List.of(new NamedText("cib.xml", XmlText.of(new RandomCluster(seed).cib()))), false).design().topology());
            Outcome outcome = outcome(facts, (seed % 2 == 0 ? "fail:" : "standby:") + facts.nodes().clusterNodes().getFirst().name());
            Explainer explainer = Explainer.after(facts, outcome);

            assertThat(explainer.names().keySet()).allSatisfy(name -> assertThat(explainer.explain(name)).isPresent());
            for (Fate fate : outcome.fates()) {
                if (outcome.decision().problem().replicaOf(fate.instance()).isEmpty()) {
                    assertThat(explainer.explain(fate.instance()).orElseThrow().placement().nodes())
                            .as("seed %d, %s", seed, fate.instance())
                            .isEqualTo(fate.to().stream().toList());
                }
            }
        }
    }

    @Test
    void aMissingParameterIsNamedAsTheReasonForNoPromotion() {
        Designs design = cluster().resource("pg", "ocf:heartbeat:pgsql").clone("pg-clone", "pg").meta("pg-clone", "promotable", "true")
                .meta("pg-clone", "notify", "true");
        assertThat(why(design, "pg").promotion().orElseThrow().text()).contains("rep_mode").doesNotContain("promoted-max");
    }

    @Test
    @Tag("wording")
    void aFirstStartIsNotExplainedByAnEarlierRun() {
        assertThat(why(cluster().meta("db", "resource-stickiness", "100"), "db").placement().text()).startsWith("db starts on");
        assertThat(why(cluster(), "db").placement().text()).doesNotContain("already");
    }

    @Test
    void aDependentsLocationConstraintIsTheCauseForBothResources() throws Exception {
        Facts facts =
                Facts.of(DesignText.parse("ping", Files.readString(Path.of("src/test/resources/simulate/ping.yaml"))).design().topology());
        Explainer explainer = Explainer.of(facts);
        Answer mail = explainer.explain("mail").orElseThrow().placement();
        Answer drbd = explainer.explain("drbd1-clone").orElseThrow().promotion().orElseThrow();

        assertThat(List.of(mail.text(), drbd.text())).allMatch(text -> text.contains("location-mail-node2"));
        assertThat(drbd.ground()).isEqualTo(Ground.LOCATION);
        assertThat(rows(mail)).startsWith("node2* 100 10100 300 = 10500");
    }

    @Test
    void aGroupHasTheStickinessOfAllMembers() {
        Answer both = why(cluster().group("both", "db", "web").meta("db", "resource-stickiness", "100")
                .meta("web", "resource-stickiness", "30"), "both").placement();

        assertThat(both.ground()).isEqualTo(Ground.STICKINESS);
        assertThat(rows(both).getFirst()).endsWith("* 0 0 130 = 130");
    }

    @Test
    void aDependentsBanIsNamed() {
        Designs design = cluster().location("web", "node1", "-INFINITY").location("web", "node2", "-INFINITY")
                .colocation("web", "db", "INFINITY");

        assertThat(why(design, "db").placement().text()).contains("loc-web-node1", "loc-web-node2");
    }
}
