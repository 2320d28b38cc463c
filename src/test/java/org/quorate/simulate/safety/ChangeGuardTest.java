package org.quorate.simulate.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Finding;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.safety.Price.Kind;

class ChangeGuardTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static Designs cluster() {
        return Designs.cluster().nodes(3).fenceEach().resource("web");
    }

    private static Designs onHosts() {
        return Designs.cluster().hosts(3).fenceEach().resource("web");
    }

    private static Designs banned(Designs design, String... nodes) {
        for (String node : nodes) {
            design.location("web", node, "-INFINITY");
        }
        return design;
    }

    private static List<Price> prices(Design before, Design after) {
        DesignCheck unchanged = DesignCheck.of(CHECKER, before);
        return ChangeGuard.ofChange(unchanged, unchanged.after(after)).prices();
    }

    private static List<Kind> kinds(Designs before, Designs after) {
        return prices(before.design(), after.design()).stream().map(Price::kind).toList();
    }

    @Test
    void aMoveOrARenameIsSafe() {
        Design design = cluster().design();

        assertThat(kinds(cluster(), banned(cluster(), "node1", "node2"))).isEmpty();
        assertThat(prices(design, Edit.rename(Designs.id("web"), "shop").apply(design))).isEmpty();
    }

    @Test
    void aStopCountsEvenWithoutAnError() {
        assertThat(kinds(cluster(), cluster().meta("web", "target-role", "Stopped"))).containsExactly(Kind.STOPPED_SERVICE);
    }

    @Test
    void aLostPromotionIsAStop() {
        Designs before = cluster().resource("db", "ocf:pacemaker:Stateful").clone("all", "db").meta("all", "promotable", "true");
        Design promoted = before.design();

        assertThat(prices(promoted, before.meta("all", "promoted-max", "0").design())).extracting(Price::kind)
                .contains(Kind.STOPPED_SERVICE);
    }

    @ParameterizedTest
    @CsvSource({"maintenance-mode", "stop-all-resources"})
    void maintenanceHidesNoStop(String property) {
        assertThat(kinds(cluster().property(property, "true"), banned(cluster().property(property, "true"), "node1", "node2", "node3")))
                .contains(Kind.STOPPED_SERVICE);
    }

    @Test
    void missingFencingHidesNoStop() {
        Designs unfenced = Designs.cluster().nodes(2).resource("web");
        Design before = unfenced.design();

        assertThat(prices(before, banned(unfenced, "node1", "node2").design())).extracting(Price::kind).contains(Kind.STOPPED_SERVICE);
    }

    @Test
    void aLostFencingMethodCountsEvenIfAnotherRemains() {
        assertThat(kinds(cluster().fence("spare", "fence_xvm", "node1"), cluster())).containsExactly(Kind.LOST_FENCING);
    }

    @Test
    void aWrongHostCounts() {
        assertThat(kinds(sharedBmc("node1"), sharedBmc("node1 node2"))).contains(Kind.WRONG_HOST);
    }

    @Test
    void fencingIsNotEnabledWhileADeviceTargetsAWrongHost() {
        assertThat(kinds(sharedBmc("node1 node2").property("stonith-enabled", "false"), sharedBmc("node1 node2")))
                .containsExactly(Kind.WRONG_HOST);
    }

    private static Designs sharedBmc(String targets) {
        return Designs.cluster().nodes(2).resource("ipmi", "stonith:fence_ipmilan").param("ipmi", "ip", "192.0.2.50")
                .param("ipmi", "pcmk_host_list", targets);
    }

    @Test
    void anErrorCountsOnlyIfTheChangeAddsIt() {
        assertThat(kinds(cluster(), cluster().property("no-quorum-policy", "ignore"))).containsExactly(Kind.ERROR);
        assertThat(kinds(cluster().property("no-quorum-policy", "ignore"), cluster().property("no-quorum-policy", "ignore").resource("db")))
                .isEmpty();
    }

    @Test
    void anErrorThatWasMaskedIsNotCaused() {
        Design partlyFenced = Designs.cluster().nodes(3).resource("web").fence("one", "fence_xvm", "node1").design();
        Design runsNowhere = banned(cluster(), "node1", "node2", "node3").design();

        assertThat(CHECKER.check(partlyFenced).findings()).extracting(Finding::rule).contains("FEN-03");
        assertThat(prices(Changes.property(partlyFenced, "stonith-enabled", Optional.of("false")), partlyFenced)).isEmpty();
        assertThat(prices(Designs.cluster().nodes(3).resource("web").design(), partlyFenced)).isEmpty();
        assertThat(prices(Changes.property(runsNowhere, "stop-all-resources", Optional.of("true")), runsNowhere)).isEmpty();
    }

    @Test
    void aLossOfQuorumMasksWhatTheSurvivorsCannotDo() {
        Designs halves = Designs.cluster().rack("A").rack("B").hosts(4).place("host1", "A").place("host2", "A").place("host3", "B")
                .place("host4", "B").fenceEach();
        Design before = halves.design();
        Design after = halves.quorum("auto_tie_breaker", "1").design();

        assertThat(CHECKER.check(after).findings()).extracting(Finding::rule).contains("DOM-02");
        assertThat(prices(before, after)).isEmpty();
    }

    @Test
    void aMetGoalCounts() {
        assertThat(kinds(cluster().survive(1), banned(cluster().survive(1), "node1", "node2"))).contains(Kind.GOAL);
    }

    @Test
    void aConditionalGoalIsAPromise() {
        Design conditional = WeakDesigns.read("qnetd-in-east", "qnetd, place: east", "qnetd");

        assertThat(prices(conditional, WeakDesigns.read("qnetd-in-east"))).extracting(Price::text)
                .contains("pg-clone and pg-vip could no longer survive any site failure within 300 s.");
    }

    @Test
    void adviceMayAddAConditionButStatesIt() {
        CheckedDesign before = DesignCheck.of(CHECKER, WeakDesigns.read("array-on-one-switch"));
        CheckedDesign after = before.after(WeakDesigns.read("array-on-one-switch", "dc-sw1(, address: 172.20.30.240)", "dc-sw3$1",
                "dc-sw1}], luns", "dc-sw4}], luns", "  storage:\n", "    - {name: dc-sw3..dc-sw4, place: dc, networks: [san]}\n$0"));
        ChangeGuard guard = ChangeGuard.ofAdvice(before, before, after);

        assertThat(guard.objection()).isEmpty();
        assertThat(guard.prices()).singleElement().extracting(Price::line).asString()
                .startsWith("New condition: shop would survive power failures only if ");
        assertThat(ChangeGuard.ofChange(before, after).prices()).isNotEmpty();
    }

    @Test
    void aVaguerPlaceOrAnAmbiguousCableIsAnErasedFact() {
        Design design = WeakDesigns.read("hospital");

        assertThat(erased(design, WeakDesigns.read("hospital", "place: vm1", "place: site1"))).contains("the exact location of qnetd1");
        assertThat(erased(design, WeakDesigns.read("hospital", "  storage:\n", "    - {name: sw-5, place: site1, networks: [ring0]}\n$0")))
                .contains("a cable of node1");
        assertThat(erased(design, Edit.remove("", List.of(Designs.id("san-2"))).apply(design))).contains("san-2");
    }

    private static String erased(Design before, Design after) {
        CheckedDesign checked = DesignCheck.of(CHECKER, before);
        return ErasedFacts.between(checked, checked.after(after)).stream().map(Price::text).findFirst().orElse("");
    }

    @Test
    void aMetScenarioCounts() {
        Design design = FixedDesigns.named("three-node-remotes-guests");

        assertThat(prices(design, Changes.property(design, "stop-all-resources", Optional.of("true")))).extracting(Price::kind)
                .contains(Kind.SCENARIO);
    }

    @Test
    void adviceMustMakeNoSingleFailureWorse() {
        DesignCheck before = DesignCheck.of(CHECKER, onHosts().design());
        CheckedDesign after = before.after(banned(onHosts(), "node1", "node2").design());

        assertThat(ChangeGuard.ofChange(before, after).prices()).isEmpty();
        assertThat(ChangeGuard.ofAdvice(before, before, after).prices()).extracting(Price::kind).contains(Kind.WORSE_FAILURE);
    }

    @Test
    void adviceMustNotMakeTheFailureOfAPortWorse() throws IOException, UnusableFileException {
        CheckedDesign before = DesignCheck.of(new Checker(RuleCatalogue.standard()), saved("one-port-ping"));

        assertThat(ChangeGuard.ofAdvice(before, before, before.after(saved("one-port"))).prices()).extracting(Price::kind)
                .contains(Kind.WORSE_FAILURE);
    }

    private static Design saved(String name) throws IOException, UnusableFileException {
        return DesignText.parse(name, Files.readString(Path.of("src/test/resources/cases", name + ".yaml"))).design();
    }
}
