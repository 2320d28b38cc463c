package org.quorate.compose.drop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.drop.Room.best;
import static org.quorate.compose.drop.Room.choice;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.services.Inspected;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Design;
import org.quorate.model.OrderConstraint;
import org.quorate.simulate.Placement;

class ColocationsOnMoveTest {

    private static final String GUEST2 = "vm-guest2-machine";

    private static Designs services() {
        return Room.designs().property("stonith-enabled", "false").confine("web", "guest1").resource("web2").confine("web2", "guest2")
                .resource("ip");
    }

    private static Designs following() {
        return services().colocation("ip", "web", "INFINITY");
    }

    private static Verdict drop(Design design, String onto, String... moved) {
        return Relocation.of(design, Room.facts(design), Stream.of(moved).map(Room::id).toList(), Optional.of(Room.id(onto)));
    }

    @Test
    void onAServiceItFollowsThatOneInstead() {
        Design design = following().order("ip", "web").design();
        Verdict verdict = drop(design, "web2", "ip");
        assertThat(verdict.sentence()).isEqualTo("ip will run with web2 instead of web");
        Design after = best(design, verdict);
        assertThat(after.topology().all(ColocationConstraint.class).map(ColocationConstraint::resources))
                .containsExactly(List.of("ip", "web2"));
        assertThat(after.topology().all(OrderConstraint.class).map(OrderConstraint::resources)).containsExactly(List.of("ip", "web2"));
    }

    @Test
    void whatFollowsNothingGoesOntoTheNodeFirst() {
        assertThat(drop(services().design(), "web2", "ip").choices()).extracting(Offer::effect)
                .containsExactly("ip will run only on guest2", "ip will run with web2", "ip will prefer guest2 (score 100)");
    }

    @Test
    void onAnotherNodeItLetsGoOrTakesAlong() {
        Design design = following().design();
        Verdict verdict = drop(design, GUEST2, "ip");
        assertThat(verdict.choices()).extracting(Offer::effect).containsExactly(
                "ip will run only on guest2 and lose its colocation with web, which cannot run there",
                "ip will run only on guest2 and move together with web",
                "ip will prefer guest2 (score 100) and lose its colocation with web");
        assertThat(placed(choice(design, verdict, 0)).node("web")).contains("guest1");
        assertThat(placed(choice(design, verdict, 1)).node("web")).contains("guest2");
    }

    @Test
    void thoseThatAreDroppedTogetherStayTogether() {
        Design design = following().design();
        Design after = best(design, drop(design, GUEST2, "ip", "web"));
        assertThat(after.topology().all(ColocationConstraint.class)).hasSize(1);
        assertThat(placed(after).node("ip")).contains("guest2");
    }

    @Test
    void aDropOnTheOneThatItFollowsChangesNothing() {
        assertThat(drop(following().design(), "web", "ip")).isEqualTo(Verdict.refused("ip and web are already placed together"));
        assertThat(drop(following().design(), "ip", "web")).isEqualTo(Verdict.refused("web and ip are already placed together"));
    }

    @Test
    void whatADropSaysHoldsAfterIt() {
        List<Designs> designs = List.of(services(), following(), following().confine("ip", "guest1"),
                services().colocation("ip", "web2", "-INFINITY"), services().colocation("web2", "ip", "-INFINITY"),
                services().confine("ip", "guest1").confine("ip", "remote1"), following().location("ip", "guest2", "-INFINITY"),
                services().resource("mid").colocation("mid", "web", "INFINITY").colocation("ip", "mid", "INFINITY"),
                services().resource("free").colocation("ip", "free", "INFINITY"),
                services().resource("fs").clone("fs-clone", "fs").confine("fs-clone", "guest1").colocation("ip", "fs-clone", "INFINITY"));
        for (Designs each : designs) {
            Design design = each.design();
            for (String onto : List.of("web2", GUEST2, "node2", "remote1")) {
                List<Offer> offers = drop(design, onto, "ip").choices();
                assertThat(offers).as(onto).isNotEmpty();
                offers.forEach(offer -> holds(offer, offer.edit().apply(design)));
            }
        }
    }

    private static void holds(Offer offer, Design after) {
        Matcher allowed = Pattern.compile("ip can (?:also|already) run on (\\w+)").matcher(offer.effect());
        if (allowed.matches()) {
            assertThat(Inspected.allowed(after, "ip")).contains(allowed.group(1));
            return;
        }
        Matcher said = Pattern.compile("ip will (run only on|run with|prefer) (\\w+).*").matcher(offer.effect());
        assertThat(said.matches()).as(offer.effect()).isTrue();
        Placement placed = placed(after);
        assertThat(placed.node("ip")).as(offer.effect()).isPresent()
                .isEqualTo(said.group(1).equals("run with") ? placed.node(said.group(2)) : Optional.of(said.group(2)));
        if (said.group(1).equals("run only on")) {
            assertThat(Room.facts(after).locations().allowed(Room.facts(after).resources().find("ip").orElseThrow())).hasSize(1);
        }
    }

    private static Placement placed(Design design) {
        return Placement.estimate(Room.facts(design));
    }
}
