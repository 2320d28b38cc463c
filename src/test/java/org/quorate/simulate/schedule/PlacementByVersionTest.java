package org.quorate.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.analysis.unknown.Gap;
import org.quorate.cib.XmlText;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.TargetVersions;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;

/// The expected nodes are those of crm_simulate 2.1.5 and 3.0.0.
class PlacementByVersionTest {

    private static Design design(String name, String version) throws IOException, UnusableFileException {
        return DesignFile.read(Path.of("src/test/resources/versions", name + ".yaml")).design().withInfo(Question.target(version));
    }

    private static List<String> caveats(Design design, Outcome... outcomes) {
        return Play.engine(design).gaps(List.of(outcomes)).stream().map(Gap::option)
                .filter(List.of(VersionCaveats.VERSION, VersionCaveats.BETWEEN, VersionCaveats.BUNDLES)::contains).toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            1-ascs-ers,       start-fails:ers@node2,     ers,      ,      node1
            2-app-near-db,    start-fails:app-srv@node1, db-srv,   node2, node1
            3-member-follows, ,                          shop-srv, ,      node1
            4-backup-drbd,    ,                          backup,   node1, node2
            5-blocked-group,  ,                          address,  node1,
            """)
    void followsTheVersion(String name, String event, String resource, String earlier, String current)
            throws IOException, UnusableFileException {
        for (String version : List.of("", "2.1", "2.1.5", "2.1.6", "2.1.7", "3.0")) {
            Design design = design(name, version);
            Outcome outcome = event == null ? Play.on(design).then() : Play.on(design).then(event);

            assertThat(outcome.after().placement().get(resource)).as(version)
                    .isEqualTo(List.of("2.1.7", "3.0").contains(version) ? current : earlier);
            assertThat(caveats(design, outcome)).as(version).isEqualTo(switch (version) {
                case "", "2.1" -> List.of(VersionCaveats.VERSION);
                case "2.1.6" -> List.of(VersionCaveats.BETWEEN);
                default -> List.of();
            });
        }
    }

    @Test
    void hasNoCaveatWhereTheVersionsAgree() throws IOException, UnusableFileException {
        Design design = design("1-ascs-ers", "2.1");

        assertThat(caveats(design, Play.on(design).then("standby:node1"))).isEmpty();
    }

    @Test
    void hasACaveatForPromotedBundles() throws UnusableFileException {
        String cib = """
                <cib><configuration><crm_config><cluster_property_set id="options">
                <nvpair id="version" name="dc-version" value="%s"/></cluster_property_set></crm_config>
                <nodes><node id="1" uname="node1"/></nodes><resources><bundle id="db">
                <podman image="db" replicas="1" promoted-max="1"/><network control-port="3123"/>
                <primitive id="server" class="ocf" provider="pacemaker" type="Stateful"/></bundle></resources></configuration></cib>
                """;

        assertThat(new VersionCaveats(Cibs.problem(XmlText.parseWithStatus("cib", cib.formatted("2.1.7-5.el9")))).of(List.of()))
                .extracting(Gap::option).containsExactly(VersionCaveats.BUNDLES);
        assertThat(new VersionCaveats(Cibs.problem(XmlText.parseWithStatus("cib", cib.formatted("2.1.5")))).of(List.of()))
                .isEmpty();
    }

    @Test
    void needsNoFenceDeviceIfFencingIsDisabledByItsNewName() {
        Play play = Play.on(Designs.cluster().nodes(2).property("fencing-enabled", "false").resource("web"));

        assertThat(play.condition().placement()).containsKey("web");
    }

    @Test
    void rulesFollowTheVersion() throws IOException, UnusableFileException {
        RuleVerdict.of("RES-22", design("3-member-follows", "3.0")).findsNothing();
    }

    @ParameterizedTest
    @CsvSource({"2.1.5, node1", "2.1.7, node2"})
    void anInstanceLeavesABetterNodeToANewInstance(String version, String node) {
        Designs designs = Designs.cluster().nodes(2).fenceEach().resource("web").clone("webs", "web").location("webs", "node1", "100");
        SchedulingProblem problem = SchedulingProblem.of(Facts.of(designs.design().withInfo(Question.target(version)).topology()));
        ClusterState returned = Question.returns("", ClusterState.settled(problem)).getFirst().state();

        assertThat(Scheduler.assign(problem, returned).place(returned.numbered("web:0", "node2")).runsOn()).contains(node);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.1   | 2.1.6-4.el9 | RHEL 9.4                  | 2.1.6
            2.1   | ''          | RHEL 9.4                  | 2.1.7
            2.1.5 | 2.1.7       | RHEL 9.4                  | 2.1.5
            3.0   | 2.1.7       | RHEL 9.4                  | 3.0
                  | ''          | RHEL 9.4, Pacemaker 2.1.9 | 2.1.9
                  | ''          | x86_64                    | ''
            """)
    void findsTheVersion(String target, String dcVersion, String platform, String expected) {
        Design design = Designs.cluster().nodes(2).property("dc-version", dcVersion)
                .change(ClusterNode.class, "node1", node -> Components.with(node, "platform", Optional.of(platform))).design();

        Design targeted = design.withTarget(new TargetVersions(Optional.ofNullable(target), Optional.empty()));

        assertThat(Facts.of(targeted.topology()).version()).hasToString(expected);
    }

    @Test
    void nothingMovesBackOnRhel9() throws IOException, UnusableFileException {
        Design design = design("rhel9-stickiness", "2.1");
        Play play = Play.on(design);
        play.then("standby:node2");

        assertThat(Play.changes(play.then("unstandby:node2"))).isEmpty();
        assertThat(Facts.of(design.topology().withCluster(design.topology().cluster().withImportedCib(true)))
                .topology().cluster().resourceDefaults()).as("an imported CIB").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2.1.5, false, true", "2.1.10, , true", "2.1.10, false, false", "3.0.0, false, true", "3.0.1, , false",
            "3.0.1, true, true"})
    void fencesARemoteNodeWithoutQuorum(String version, String property, boolean isFenced) {
        Designs designs = Designs.cluster().nodes(3).fenceEach().remote("far").fence("fence-far", "fence_ipmilan", "far")
                .location("far", "node1", "100").property("no-quorum-policy", "freeze").resource("web").location("web", "far", "100");
        Play play = Play.on((property == null ? designs : designs.property(PacemakerVersion.FENCE_REMOTE, property)).design()
                .withInfo(Question.target(version)));
        play.then("fail:node2", "fail:node3");
        ClusterState failed = play.condition().running().failing(List.of("far")).quorate(false);

        assertThat(Scheduler.assign(failed.problem(), failed).fenced().contains("far")).isEqualTo(isFenced);
        assertThat(play.then("fail:far").fenced().stream().anyMatch(each -> each.node().equals("far"))).isEqualTo(isFenced);
    }
}
