package org.quorate.simulate.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.Fixer;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Placement;
import org.quorate.simulate.safety.Price.Kind;

class PlacementChangesTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static Designs pair() {
        return Designs.cluster().nodes(2).quorum("two_node", "1").fenceEach().resource("web");
    }

    private static Designs inGuest() {
        return Designs.cluster().nodes(3).fenceEach().guest("vm1", "g1").resource("web").location("web", "g1", "INFINITY");
    }

    private static List<Price> prices(Designs before, Designs after) {
        return prices(before.design(), after.design());
    }

    private static List<Price> prices(Design before, Design after) {
        DesignCheck unchanged = DesignCheck.of(CHECKER, before);
        return PlacementChanges.between(unchanged, unchanged.after(after), false);
    }

    private static List<Kind> kinds(Designs before, Designs after) {
        return prices(before, after).stream().map(Price::kind).toList();
    }

    @Test
    void aMoveOrARenameTakesNothing() {
        assertThat(kinds(pair(), pair().location("web", "node2", "100"))).isEmpty();
        Design design = inGuest().design();
        assertThat(prices(design, Edit.rename(Designs.id("vm1"), "machine").apply(design))).isEmpty();
    }

    @Test
    void aLostFailoverCountsWithoutGoals() {
        assertThat(prices(pair(), pair().location("web", "node2", "-INFINITY"))).extracting(Price::text)
                .containsExactly("If node1 fails, web would stay stopped.");
    }

    @Test
    void aLostPromotionCounts() {
        Design before = promotable().design();
        Design banned = promotable().location("all", "node2", "-INFINITY").design();
        LocationConstraint ban = banned.topology().all(LocationConstraint.class).filter(each -> each.resources().contains("all"))
                .findFirst()
                .orElseThrow();
        Design after = Edit.put("", new LocationConstraint(ban.id(), ban.name(), ban.subject(), Optional.of("Promoted"), ban.place(),
                ban.discovery(), ban.foreign())).apply(banned);
        assertThat(prices(before, after)).extracting(Price::text).containsExactly("If node1 fails, web would have no promoted instance.");
    }

    private static Designs promotable() {
        return Designs.cluster().nodes(2).fenceEach().resource("web", "ocf:pacemaker:Stateful").clone("all", "web").meta("all",
                "promotable", "true");
    }

    private static Designs spread() {
        return Designs.cluster().nodes(3).fenceEach().resource("web").resource("db").location("web", "node1", "100")
                .location("db", "node2", "100");
    }

    @Test
    void servicesThatWereSpreadMustNotMeet() {
        assertThat(prices(spread(), spread().location("db", "node1", "200"))).extracting(Price::text)
                .containsExactly("If node1 fails, 2 resources would stop at once instead of at most 1.");
        assertThat(kinds(spread(), spread().location("db", "node3", "200"))).isEmpty();
    }

    @Test
    void anExemptFixMustNotConcentrateServicesEither() {
        Design banned = spread().location("db", "node1", "200").location("db", "node1", "-INFINITY").design();
        ElementId ban = banned.topology().all(LocationConstraint.class).toList().getLast().id();
        DesignCheck moved = DesignCheck.of(CHECKER, Edit.rename(ban, "cli-ban-db-on-node1").apply(banned));

        Fixer.Fixed fixed = new Fixer(CHECKER).fix(moved, List.of("OPS-03"));

        assertThat(fixed.applied()).isEmpty();
        assertThat(fixed.unsafe().values().stream().flatMap(List::stream)).extracting(Price::text)
                .containsExactly("If node1 fails, 2 resources would stop at once instead of at most 1.");
    }

    @Test
    void anExemptFixMayBlockARecoveryButNotAllowTwoWriters() {
        DesignCheck fenced = DesignCheck.of(CHECKER, pair().design());

        assertThat(ChangeGuard.keepsPlacement(fenced, fenced.after(pair().quorum("two_node", "0").design()), true)).isTrue();
        assertThat(ChangeGuard.keepsPlacement(fenced, fenced.after(pair().property("stonith-enabled", "false").design()), true)).isFalse();
    }

    @Test
    void theyMustNotMeetInOneRackEither() {
        Designs racks = Designs.cluster().rack("a").rack("b").hosts(3).place("host1", "a").place("host2", "b").place("host3", "a")
                .fenceEach().resource("web").resource("db").location("web", "node1", "100").location("db", "node2", "100");

        assertThat(prices(racks.design(), racks.location("db", "node3", "200").design())).extracting(Price::text)
                .containsExactly("If a fails, 2 resources would stop at once instead of at most 1.");
    }

    @Test
    void aDependentMayJoinItsPrimary() {
        assertThat(kinds(spread(), spread().colocation("web", "db", "INFINITY"))).isEmpty();
    }

    @Test
    void anotherChoiceAmongEqualScoresIsNoConcentration() {
        Designs free = Designs.cluster().nodes(2).resource("web").fence("one", "fence_xvm", "node1", "node2").resource("db");
        Design before = free.location("one", "node1", "100").design();
        Design after = free.fence("two", "fence_xvm", "node1", "node2").location("one", "node2", "200").location("two", "node2", "200")
                .design();

        assertThat(Placement.estimate(Facts.of(before.topology())).node("web")).isNotEqualTo(
                Placement.estimate(Facts.of(before.topology())).node("db"));
        assertThat(Placement.estimate(Facts.of(after.topology())).node("web")).isEqualTo(
                Placement.estimate(Facts.of(after.topology())).node("db"));
        assertThat(prices(before, after)).isEmpty();
    }

    @Test
    void twoWritersAreWorseThanABlockedRecovery() {
        Designs blocked = Designs.cluster().nodes(3).fence("one", "fence_xvm", "node1").resource("web");
        Design enabled = blocked.design();
        Design disabled = blocked.property("stonith-enabled", "false").design();

        assertThat(prices(disabled, enabled)).extracting(Price::kind).doesNotContain(Kind.WORSE_FAILURE);
        assertThat(prices(enabled, disabled)).extracting(Price::text).contains("If node1 fails, resources can run twice.");
    }

    @Test
    void aLostQuorumCounts() {
        assertThat(prices(pair(), pair().quorum("two_node", "0"))).extracting(Price::text)
                .containsExactly("If node1 fails, quorum is lost.");
    }

    @Test
    void aNodeThatCanNoLongerBeFencedCounts() {
        Designs after = Designs.cluster().nodes(2).quorum("two_node", "1").fence("one", "fence_xvm", "node1").resource("web");
        assertThat(prices(pair(), after)).extracting(Price::text).containsExactly("If node2 fails, node2 cannot be fenced.");
    }

    @Test
    void missingFencingHidesNothing() {
        Designs after = Designs.cluster().nodes(2).resource("web").location("web", "node2", "-INFINITY");
        assertThat(kinds(Designs.cluster().nodes(2).resource("web"), after)).containsExactly(Kind.WORSE_FAILURE);
    }

    @Test
    void maintenanceHidesNothing() {
        Designs after = pair().property("maintenance-mode", "true").location("web", "node2", "-INFINITY");
        assertThat(kinds(pair().property("maintenance-mode", "true"), after)).containsExactly(Kind.WORSE_FAILURE);
    }

    @Test
    void aResourceMustNotLeaveItsGuest() {
        assertThat(prices(inGuest().order("vm1", "web"), inGuest())).singleElement().satisfies(price -> {
            assertThat(price.kind()).isEqualTo(Kind.NEW_PLACE);
            assertThat(price.text()).startsWith("If g1 fails, web would run on node");
        });
    }

    @Test
    void aNodeCountsThatOnlySeveralFailuresWouldUse() {
        Designs before = preferringTwo().location("web", "node3", "-INFINITY");
        assertThat(prices(before, preferringTwo())).extracting(Price::text).containsExactly(
                "web could run on node3, where it cannot run now.");
    }

    private static Designs preferringTwo() {
        return Designs.cluster().nodes(3).fenceEach().resource("web").location("web", "node1", "100").location("web", "node2", "50");
    }

    @Test
    void oneOfManyEqualGuestsIsNotOverlooked() {
        assertThat(prices(guests(6), guests(5))).extracting(Price::text).singleElement().asString().startsWith("If g6 fails, app6 ");
    }

    private static Designs guests(int ordered) {
        Designs design = Designs.cluster().nodes(3).fenceEach();
        for (int i = 1; i <= 6; i++) {
            design.guest("vm" + i, "g" + i).resource("app" + i).location("app" + i, "g" + i, "INFINITY");
            if (i <= ordered) {
                design.order("vm" + i, "app" + i);
            }
        }
        return design;
    }
}
