package org.quorate.rules.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Fix;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.rules.Checker;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;

class Res22RunsNowhereTest {

    private final Res22RunsNowhere rule = new Res22RunsNowhere();

    private static Designs two() {
        return Designs.cluster().hosts(2).fenceEach().resource("A").resource("B");
    }

    @Test
    void whatIsBannedFromEveryNodeAndWhatDependsOnIt() {
        RuleVerdict.of(rule, two().location("A", "node1", "-INFINITY").location("A", "node2", "-INFINITY").colocation("B", "A", "INFINITY"))
                .finds(on("A", "loc-A-node1", "loc-A-node2").ofCase("banned"), on("B", "col-B-A").ofCase("dependency").stating("A"));
    }

    @Test
    void aRemoteNodeInStandbyIsNoMissingPromotion() {
        Designs designs = two().remote("edge").entry("edge").confine("A", "edge").change(RemoteNodeEntry.class, "edge",
                entry -> entry.withAttributes(List.of(NvSet.of(Nv.of("standby", "on")))));

        assertThat(rule.check(designs.facts()).map(problem -> problem.message())).singleElement().asString().doesNotContain("promot");
    }

    @Test
    void aRootCauseIsOneFindingWithItsDependents() {
        Design design = two().resource("C").location("A", "node1", "-INFINITY").location("A", "node2", "-INFINITY")
                .colocation("B", "A", "INFINITY").order("B", "C").design();

        assertThat(new Checker(RuleCatalogue.standard()).check(design).findings()).filteredOn(finding -> finding.rule().equals("RES-22"))
                .singleElement().satisfies(finding -> {
                    assertThat(finding.subjects()).map(id -> design.topology().find(id).orElseThrow().name())
                            .containsExactly("A", "loc-A-node1", "loc-A-node2", "B", "C");
                    assertThat(finding.caseId()).contains("banned");
                });
    }

    @Test
    void theAdministratorDecidesWhetherToEnableAResource() {
        assertThat(RuleVerdict.of(rule, two().meta("A", "target-role", "Stopped")).first().fixes()).singleElement().matches(Fix::choice);
    }

    @Test
    void lackOfCapacityHasItsOwnFix() {
        RuleVerdict.of(rule, two().property("placement-strategy", "utilization").capacity("node1", "cpu", "2").capacity("node2", "cpu", "2")
                .demand("A", "cpu", "4")).finds(on("A").ofCase("capacity"));
    }

    @Test
    void whatHasToRunWithAnotherThatIsHeldElsewhere() {
        Designs design = two().location("A", "node1", "-INFINITY").location("B", "node2", "-INFINITY").colocation("B", "A", "INFINITY");
        RuleVerdict.of(rule, design)
                .finds(on("B", "col-B-A").ofCase("no-eligible-node").stating("A", "node1", "node2"));
    }

    @Test
    void aPreferenceOrOneBanLeavesANode() {
        RuleVerdict.of(rule, two().location("A", "node1", "-INFINITY").location("B", "node2", "INFINITY").colocation("B", "A", "INFINITY"))
                .findsNothing();
    }

    @Test
    void whatAPrimitiveSaysItselfCountsBeforeItsTemplate() throws UnusableFileException {
        RuleVerdict.of(rule, imported("""
                <template id="T" class="ocf" provider="pacemaker" type="Dummy">
                <meta_attributes id="T-m"><nvpair id="T-r" name="target-role" value="Stopped"/></meta_attributes></template>
                <primitive id="A" template="T">
                <meta_attributes id="A-m"><nvpair id="A-r" name="target-role" value="Started"/></meta_attributes></primitive>""", ""))
                .findsNothing();
    }

    @Test
    void aDiskMonitorSetsItsAttribute() throws UnusableFileException {
        RuleVerdict.of(rule, imported("""
                <clone id="C"><primitive id="D" class="ocf" provider="pacemaker" type="diskd"><instance_attributes id="D-i">
                <nvpair id="D-n" name="name" value="disk"/></instance_attributes></primitive></clone>
                <primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>""", """
                <rsc_location id="L" rsc="A"><rule id="R" score="-INFINITY">
                <expression id="E" attribute="disk" operation="not_defined"/></rule></rsc_location>""")).findsNothing();
    }

    @Test
    void aBundleMayHaveMoreReplicasThanNodes() throws UnusableFileException {
        RuleVerdict.of(rule, imported("""
                <bundle id="B"><podman image="i" replicas="3"/><network ip-range-start="10.0.0.9"/>
                <primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/></bundle>""", "")).findsNothing();
    }

    /// TripleO's OVN databases: the score for the promotion is an attribute of the container's host
    @Test
    void anAddressFollowsThePromotedReplicaOfABundle() throws UnusableFileException {
        RuleVerdict.of(rule, imported("""
                <bundle id="B"><podman image="i" replicas="2" promoted-max="1" network="host"/><network control-port="3125"/>
                <primitive id="A" class="ocf" provider="pacemaker" type="Stateful"><meta_attributes id="A-m">
                <nvpair id="A-t" name="container-attribute-target" value="host"/></meta_attributes></primitive></bundle>
                <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>""", """
                <rsc_colocation id="c" rsc="vip" with-rsc="B" with-rsc-role="Master" score="INFINITY"/>""")).findsNothing();
    }

    @Test
    void aDisabledMemberOfAClonedGroupIsTheCauseAndNotTheColocation() {
        Designs designs = Designs.cluster().nodes(2).fenceEach().resource("dlm").resource("o2cb").meta("o2cb", "target-role", "Stopped")
                .group("base", "dlm", "o2cb").clone("bases", "base").resource("fs").clone("mounts", "fs")
                .meta("bases", "interleave", "true").meta("mounts", "interleave", "true").colocation("mounts", "bases", "INFINITY");

        assertThat(rule.check(Facts.of(designs.design().topology()))).noneMatch(problem -> problem.severity().isEmpty())
                .anyMatch(problem -> problem.caseId().equals(Optional.of("dependency")));
    }

    @Test
    void someNodeIsAlwaysTheDc() throws UnusableFileException {
        RuleVerdict.of(rule, imported("<primitive id=\"A\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>", """
                <rsc_location id="on-dc" rsc="A"><rule id="r" score="-INFINITY">
                <expression id="e" attribute="#is_dc" operation="eq" value="false"/></rule></rsc_location>""")).findsNothing();
    }

    @Test
    void aRemoteNodeWithAnUnmanagedConnectionMayBeOnline() {
        Designs designs = Designs.cluster().hosts(2).remote("r1").fenceEach().resource("app").confine("app", "r1");

        RuleVerdict.of(rule, designs.meta("r1", "is-managed", "false")).findsNothing();
    }

    private static Design imported(String resources, String constraints) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("cib.xml", """
                <cib><configuration><crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
                <resources>%s<primitive id="F" class="stonith" type="fence_xvm"/></resources><constraints>%s</constraints>
                </configuration></cib>""".formatted(resources, constraints))), false).design();
    }
}
