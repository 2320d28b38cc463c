package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.RandomShop;
import org.quorate.designfile.DesignText;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Settings;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.template.Edition;
import org.quorate.template.Templates;

/// What a change means, and which of its parts is the reason.
class ComparisonTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static Comparison compared(Design before, Design after) {
        return Comparison.of(before, after, Optional.empty(), CHECKER);
    }

    private static Designs cluster() {
        return Designs.cluster().nodes(3).links(1).fenceEach().resource("web");
    }

    @Test
    void failuresAreNotComparedIfTheClusterDoesNotStart() {
        Comparison comparison =
                compared(cluster().design(), cluster().totem("transport", "udpu").totem("crypto_cipher", "aes256").design());

        assertThat(comparison.consequences()).extracting(Consequence::key).contains("start")
                .noneMatch(key -> key.equals("quorum") || key.startsWith(Consequence.OF_SINGLE) || key.startsWith(Consequence.OF_PAIRS));
    }

    @Test
    void theOnlyFencingOfANodeIsNotTakenAwayUnasked() {
        Design before = cluster().design();
        Design after = Edit.remove("", List.of(before.topology().fenceDevices().findFirst().orElseThrow().id())).apply(before);

        Comparison comparison = compared(before, after);

        assertThat(comparison.hazards()).singleElement().satisfies(hazard -> assertThat(hazard.nodes()).containsExactly("node1"));
        assertThat(comparison.consequences()).anySatisfy(consequence -> assertThat(consequence.topic()).isEqualTo("Fencing of node1"));
        assertThat(compared(after, before).hazards()).isEmpty();
        assertThat(compared(after, before).consequences()).filteredOn(consequence -> consequence.topic().equals("Fencing of node1"))
                .singleElement().matches(Consequence::isGain);
    }

    @Test
    void amongManyDifferencesNoReasonIsGuessed() {
        Design before = Templates.named("scale-out-16-64-64").orElseThrow()
                .create(Map.of("nodes", 8, "guests", 30), Edition.LESSON);
        Rack rack = before.topology().all(Rack.class).findFirst().orElseThrow();
        List<Primitive> described = before.topology().all(Primitive.class)
                .map(each -> each.withMetaAttributes(NvSet.with(each.metaAttributes(), "owner", Optional.of(Value.of("storage")))))
                .toList();
        Design after = Edit.put("", described)
                .then(Edit.put("", before.topology().all(Host.class).map(host -> host.withPlace(Optional.of(rack.id()))).toList()))
                .apply(before);
        Comparison comparison = compared(before, after);

        assertThat(comparison.triesEach()).isFalse();
        assertThat(comparison.consequences()).isNotEmpty();
        comparison.causes(() -> false).forEach((consequence, causes) -> {
            assertThat(causes).isNotEmpty().allMatch(cause -> cause.title().startsWith("host "));
            assertThat(compared(before, comparison.takingBack(causes).apply(after)).consequences()).extracting(Consequence::key)
                    .doesNotContain(consequence.key());
        });
    }

    @Test
    void thatAServiceStandsElsewhereMakesNoPairOfFailuresWorse() {
        Comparison moved = compared(cluster().location("web", "node1", "50").design(), cluster().location("web", "node2", "50").design());

        assertThat(moved.consequences()).noneMatch(Consequence::isOfPairs);
    }

    @Test
    void aServiceThatNothingHoldsAnyMoreIsWorseOff() {
        Design held = cluster().location("web", "node2", "INFINITY").design();
        Design loose = cluster().design();

        assertThat(compared(held, loose).consequences()).filteredOn(each -> each.topic().equals("Unnecessary moves of web"))
                .singleElement().matches(each -> !each.isGain());
        assertThat(compared(loose, held).consequences()).filteredOn(each -> each.topic().equals("Unnecessary moves of web"))
                .singleElement().matches(Consequence::isGain);
        assertThat(compared(loose, cluster().resource("db").design()).consequences()).noneMatch(each -> each.key().startsWith("drift"));
    }

    @Test
    void whatFailuresDoIsToldWholeAndOfThePairThatDoesIt() {
        Design before = Designs.cluster().nodes(4).links(1).fence("f1", "fence_ipmilan", "node1").fence("f2", "fence_ipmilan", "node2")
                .fence("f3", "fence_ipmilan", "node3").resource("web").property("no-quorum-policy", "ignore").design();
        Design after = Designs.cluster().nodes(4).links(1).fenceEach().resource("web").resource("db").design();

        assertThat(compared(before, after).consequences()).filteredOn(each -> each.isOfPairs() && each.now().startsWith("quorum is lost"))
                .isNotEmpty().allMatch(each -> each.now().contains("db"))
                .anyMatch(each -> each.topic().endsWith("(results for the first pair)"));
    }

    @Test
    void twoWritersAfterAPairOfFailuresAreWorseThanABlockedRecovery() {
        Designs nodes = Designs.cluster().nodes(5).links(1).fenceEach().resource("web").location("web", "node1", "100")
                .level("node1", 1, "fence-node1");
        List.of("node1", "node3", "node4", "node5").forEach(node -> nodes.location("fence-node1", node, "-INFINITY"));
        Design blocked = nodes.design();
        Design pretending = nodes.fence("dummy", "fence_dummy", "node1").level("node1", 2, "dummy").design();

        assertThat(compared(blocked, pretending).consequences()).filteredOn(Consequence::isOfPairs).singleElement()
                .matches(each -> each.now().startsWith("resources can run twice") && !each.isGain());
        assertThat(compared(pretending, blocked).consequences()).filteredOn(Consequence::isOfPairs).singleElement()
                .matches(Consequence::isGain);
    }

    @Test
    void noFailureEndsBetterWithoutFencing() {
        Design unfenced = cluster().property("stonith-enabled", "false").design();

        assertThat(compared(unfenced, cluster().design()).consequences()).noneMatch(each -> each.topic().startsWith("If "));
        assertThat(compared(cluster().design(), unfenced).consequences()).noneMatch(each -> each.topic().startsWith("If "));
    }

    @Test
    void aFenceDeviceThatRestartsInterruptsNothing() {
        Designs after =
                Designs.cluster().nodes(2).fenceEach().resource("web").param("fence-node1", "lanplus", "1").param("web", "state", "/x");

        Comparison comparison = compared(Designs.cluster().nodes(2).fenceEach().resource("web").design(), after.design());

        assertThat(comparison.moves()).extracting(ResourceMove::resource).contains("fence-node1", "web");
        assertThat(comparison.interrupted()).isEqualTo(1);
    }

    @Test
    void quorumIsNotLostOnTheWay() {
        assertThat(compared(Designs.cluster().nodes(2).links(1).design(), Designs.cluster().nodes(5).links(1).design()).hazards())
                .as("they join one by one").isEmpty();
        assertThat(compared(Designs.cluster().nodes(3).links(1).votes("node3", 5).design(), Designs.cluster().nodes(2).links(1).design())
                .hazards())
                .anySatisfy(hazard -> assertThat(hazard.what()).isEqualTo("Quorum is lost when node3 is removed."));
        assertThat(compared(cluster().design(), cluster().quorum("wait_for_all", "1").design()).hazards())
                .anySatisfy(hazard -> assertThat(hazard.what()).contains("stopped on all nodes", "wait_for_all=1"));
        assertThat(compared(cluster().design(), cluster().totem("token", "5000").design()).hazards()).isEmpty();
    }

    @Test
    void fenceDelaysAreInPlaceWhileTwoNodeIsOn() {
        Design without = two().quorum("two_node", "0").design();
        Design delayed = two().property("priority-fencing-delay", "15s").design();

        assertThat(compared(without, delayed).manualSteps()).first().isEqualTo("Run the change script: build, push.");
        assertThat(compared(delayed, without).manualSteps()).last().isEqualTo("Run the change script: build, push, verify.");
        assertThat(compared(two().design(), two().resource("web").totem("netmtu", "1400").design()).script().text())
                .contains("(outage build");
        assertThat(compared(without, two().resource("web").totem("netmtu", "1400").design()).script().text()).contains("push outage");
    }

    private static Designs two() {
        return Designs.cluster().named("lab").nodes(2).links(1);
    }

    @Test
    void aChangeOfSbdIsNeverPassedOver() {
        Design without = cluster().named("shop").design();
        Design with = cluster().named("shop").sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", "7").design();

        assertThat(compared(without, with).hazards())
                .anyMatch(hazard -> hazard.isStop() && hazard.what().contains("SBD"));
        assertThat(compared(without, with).script().text())
                .contains("Enable SBD: pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=7");
        assertThat(compared(with, without).script().text()).contains("Disable SBD: pcs stonith sbd disable");
    }

    private static Designs withWatchdogs(String wait) {
        return cluster().sbd().property("stonith-watchdog-timeout", wait);
    }

    @Test
    void theWatchdogTimeoutIsSetAgainAfterPcsRemovesIt() {
        Design after = withWatchdogs("20").sbdOption("SBD_WATCHDOG_TIMEOUT", "7").design();

        assertThat(compared(withWatchdogs("20").design(), after).script().text())
                .containsSubsequence("sbd enable", "cluster start --all", "without it: pcs property set stonith-watchdog-timeout=20\n");
        assertThat(compared(withWatchdogs("0").design(), after).script().text()).contains("Change the SBD settings")
                .doesNotContain("Restore the property");
    }

    @Test
    void onlyNewRelianceOnARemoteWatchdogIsAWarning() {
        Design relying = withWatchdogs("20").remote("r1").design();
        Comparison comparison = compared(withWatchdogs("0").remote("r1").design(), relying);

        assertThat(comparison.consequences()).anyMatch(each -> !each.isGain() && each.now().contains("r1 now relies on a watchdog"));
        assertThat(comparison.hazards()).isEmpty();
        assertThat(compared(relying, withWatchdogs("30").remote("r1").design()).consequences())
                .noneMatch(each -> each.key().equals("remote watchdogs"));
    }

    @Test
    void aNodeIsNoWorseOffUnderAnotherName() {
        Design before = Designs.cluster().nodes(3).links(1).rack("rack").host("h").place("h", "rack").on("node3", "h")
                .fence("f", "fence_virsh", "node1", "node2").design();
        Design after = Edit.rename(Designs.id("node3"), "node9").apply(before);

        assertThat(compared(before, after).consequences()).noneMatch(consequence -> consequence.topic().startsWith("If "));
    }

    @Test
    void whatIsAcceptedIsStillThere() {
        Design before = cluster().totem("token", "30000").design();
        Design after = cluster().totem("token", "30000").meta("web", "priority", "1")
                .settings(new Settings(List.of(new Settings.Waiver("NET-07", Optional.empty(), "known")), Map.of())).design();
        assertThat(compared(before, after).consequences()).extracting(Consequence::topic).doesNotContain("NET-07");
        assertThat(compared(before, cluster().meta("web", "priority", "1").design()).consequences()).extracting(Consequence::topic)
                .contains("NET-07");
    }

    @Test
    void aFindingWithOtherNumbersIsNeitherNewNorGone() {
        assertThat(compared(cluster().totem("token", "30000").design(), cluster().totem("token", "35000").design()).consequences())
                .extracting(Consequence::topic).doesNotContain("NET-07");
    }

    @Test
    void aNewServiceThatIsLostInThePlaceOfAnOldOneIsNoGain() {
        Design before = cluster().confine("web", "node2").design();

        assertThat(compared(before, cluster().design()).consequences()).anyMatch(each -> each.isGain() && each.topic().startsWith("If "));
        assertThat(compared(before, cluster().resource("mail").confine("mail", "node2").design()).consequences())
                .noneMatch(each -> each.isGain() && each.topic().startsWith("If "));
    }

    @Test
    void aFindingThatHasOnlyShrunkSaysWhereItStays() {
        Design before = cluster().location("web", "node1", "50").resource("mail").location("mail", "node2", "50").design();

        assertThat(compared(before, cluster().location("web", "node1", "50").design()).consequences())
                .filteredOn(each -> each.topic().equals("RES-42")).singleElement()
                .satisfies(each -> assertThat(each.before()).endsWith("The rule still reports web."));
    }

    @Test
    void aDifferenceBelongsToWhatGoesWithIt() {
        Design before = cluster().design();
        Design after = Edit.remove("", List.of(before.topology().fenceDevices().findFirst().orElseThrow().id()))
                .apply(cluster().meta("web", "critical", "true").design());
        Comparison comparison = compared(before, after);

        Map<Consequence, List<ObjectChange>> reasons = comparison.reasons(() -> false).because();

        assertThat(reasons.get(comparison.consequences().getFirst())).extracting(ObjectChange::title)
                .allMatch(title -> title.startsWith("resource fence"));
        assertThat(reasons.values().stream().flatMap(List::stream)).extracting(ObjectChange::title).doesNotContain("resource web");
    }

    @Test
    void whatGoesOrComesAsAWholeKeepsNothingInOrder() {
        Design more = cluster().resource("mail").location("mail", "node1", "5").design();
        Design quick = cluster().sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", "5").property("stonith-watchdog-timeout", "10s").design();
        Design slow = cluster().sbd().sbdOption("SBD_WATCHDOG_TIMEOUT", "15").property("stonith-watchdog-timeout", "30s").design();

        assertThat(compared(more, cluster().design()).reasons(() -> false).kept()).isEmpty();
        assertThat(compared(cluster().design(), more).reasons(() -> false).kept()).isEmpty();
        assertThat(compared(quick, slow).reasons(() -> false).kept().keySet()).extracting(ObjectChange::title)
                .contains("cluster properties");
    }

    /// node1 with 2 of 4 votes is missed alone; with 2 of 5 nodes it is missed together with another one.
    @Test
    void failuresAreTriedOnBothAloneAndInPairs() {
        Comparison alone = compared(cluster().design(), cluster().votes("node1", 2).design());
        Comparison paired = compared(Designs.cluster().nodes(5).links(1).fenceEach().resource("web").design(),
                Designs.cluster().nodes(5).links(1).fenceEach().resource("web").votes("node1", 3).design());

        assertThat(alone.survival().getFirst()).isEqualTo(new Survival("causes loss of quorum", "none", "node1", 1, false));
        assertThat(paired.survival()).allSatisfy(row -> assertThat(row.trend()).isZero());
        assertThat(paired.consequences()).filteredOn(consequence -> consequence.key().startsWith("pairs ")).singleElement()
                .satisfies(consequence -> assertThat(consequence)
                        .returns("If node1 + node2, node1 + node3, node1 + node4 and 1 more fail", Consequence::topic)
                        .returns("no service stays stopped", Consequence::before)
                        .returns(Optional.of(Severity.WARNING), Consequence::severity));
        assertThat(paired.reasons(() -> false).because().values()).flatExtracting(changes -> changes).extracting(ObjectChange::title)
                .contains("corosync.conf");
    }

    @Test
    void aNodeWithoutAnAddressRemovesNoCorosyncConf() {
        Design before = cluster().design();
        ClusterNode last = before.topology().all(ClusterNode.class).toList().getLast();
        Design fewer = Edit.remove("", List.of(last.id())).apply(before);
        Design after = Edit.put("", last.withAddresses(List.of())).apply(fewer);

        assertThat(Differences.between(fewer, after)).extracting(ObjectChange::title).containsExactly("node node3");
    }

    @Test
    void corosyncsNodeListIsTakenBack() {
        Design before = cluster().design();
        Design after = cluster().named("other").votes("node1", 2).addresses("node2", "10.0.0.99").totem("token", "5000").design();

        ObjectChange change = Differences.between(before, after).getFirst();

        assertThat(change.title()).isEqualTo("corosync.conf");
        assertThat(Differences.between(before, Restoration.of(List.of(change), before).apply(after))).isEmpty();
    }

    @Test
    void takingEveryDifferenceBackLeavesNone() {
        for (int seed = 1; seed <= 20; seed++) {
            Design before = RandomShop.of(seed);
            Design design = RandomShop.of(seed + 1000);
            for (ObjectChange change : Differences.between(before, design)) {
                design = Restoration.alone(change, before, design);
            }
            assertThat(Differences.between(before, design)).as("seed " + seed).isEmpty();
        }
    }

    @Test
    void aNewSinglePointOfFailureIsARegressionButARenamedOneIsNot() throws Exception {
        Comparison merged = compared(inRacks("a", "b", "c"), inRacks("d", "d", "c"));
        Comparison renamed = compared(inRacks("e", "e", "c"), inRacks("d", "d", "c"));

        assertThat(merged.survival()).contains(new Survival("causes loss of quorum", "none", "d", 1, false));
        assertThat(merged.consequences()).anyMatch(each -> each.key().equals(Consequence.OF_SINGLE + "d") && !each.isGain());
        assertThat(renamed.survival()).contains(new Survival("causes loss of quorum", "e", "d", 0, false)).noneMatch(row -> row.trend()
                > 0);
        assertThat(renamed.consequences()).noneMatch(each -> each.key().startsWith(Consequence.OF_SINGLE));
    }

    private static Design inRacks(String first, String second, String third) throws Exception {
        String racks = Stream.of(first, second, third).distinct().map("{name: %s}"::formatted).collect(Collectors.joining(", "));
        return DesignText.parse("design", """
                quorate: 3
                topology:
                  racks: [%s]
                  hosts: [{name: h1, place: %s}, {name: h2, place: %s}, {name: h3, place: %s}]
                cluster:
                  nodes: [{node: n1, machine: h1}, {node: n2, machine: h2}, {node: n3, machine: h3}]
                """.formatted(racks, first, second, third)).design();
    }

    @ParameterizedTest
    @CsvSource({"stonith-enabled, false, fencing-enabled, false", "stonith-enabled, true, fencing-enabled, true",
            "stonith-timeout, 1s, fencing-timeout, 1s", "stonith-watchdog-timeout, 10, fencing-watchdog-timeout, 10",
            "stonith-action, off, fencing-action, off", "stonith-max-attempts, 1, fencing-max-attempts, 1",
            "stop-orphan-resources, false, stop-removed-resources, false", "no-quorum-policy, suicide, no-quorum-policy, fence"})
    void aRenamedSettingHasConsequencesOnlyIfTheVersionLacksIt(String oldName, String oldValue, String newName, String newValue) {
        Function<String, Comparison> renamedIn = version -> compared(
                cluster().property("dc-version", version).property(oldName, oldValue).design(),
                cluster().property("dc-version", version).property(newName, newValue).design());

        Comparison supported = renamedIn.apply("3.0.2");
        assertThat(supported.consequences()).isEmpty();
        assertThat(supported.hazards()).isEmpty();
        assertThat(renamedIn.apply("2.1.5").consequences()).extracting(Consequence::topic).contains("OPS-02");
    }
}
