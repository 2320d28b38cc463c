package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.rules.RuleVerdict;

class Res33CloneFollowsOneTest {

    private final Res33CloneFollowsOne rule = new Res33CloneFollowsOne();

    private static Designs web() {
        return Designs.cluster().nodes(3).resource("ip").resource("web").clone("web-clone", "web");
    }

    @Test
    void theOthersStayStopped() {
        RuleVerdict.of(rule, web().colocation("web-clone", "ip", "INFINITY")).finds(on("web-clone", "col-web-clone-ip").stating("ip"))
                .about("web-clone", "col-web-clone-ip").everyFixRemoves();
        RuleVerdict.of(rule, web().group("g", "ip").colocation("web-clone", "g", "INFINITY"))
                .finds(on("web-clone", "col-web-clone-g").stating("g")).everyFixRemoves();
    }

    @Test
    void theOtherWayRound() {
        RuleVerdict.of(rule, web().colocation("ip", "web-clone", "INFINITY")).findsNothing();
    }

    @Test
    void oneInstanceIsWanted() {
        RuleVerdict.of(rule, web().meta("web-clone", "clone-max", "1").colocation("web-clone", "ip", "INFINITY")).findsNothing();
    }

    @Test
    void aPreferenceOrAnotherClone() {
        RuleVerdict.of(rule, web().colocation("web-clone", "ip", "1000")).findsNothing();
        RuleVerdict.of(rule, web().colocation("web-clone", "ip", "-INFINITY")).findsNothing();
        RuleVerdict.of(rule, web().clone("ip-clone", "ip").colocation("web-clone", "ip-clone", "INFINITY")).findsNothing();
    }

    /// crm_simulate starts all instances in both cases
    @Test
    void thePromotedRoleAloneAndWhatIsCloned() {
        RuleVerdict.of(rule, web().colocation("web-clone", "ip", "INFINITY").change(ColocationConstraint.class, "col-web-clone-ip",
                colocation -> Components.with(colocation, "role", Optional.of("Promoted")))).findsNothing();
        RuleVerdict.of(rule, web().colocation("web", "ip", "INFINITY")).findsNothing();
    }

    @Test
    void turnedRoundTheAddressWouldRunNowhere() {
        RuleVerdict.of(rule, web().location("ip", "node1", "-INFINITY").location("web-clone", "node2", "-INFINITY")
                .location("web-clone", "node3", "-INFINITY").colocation("web-clone", "ip", "INFINITY")).findsNothing();
        RuleVerdict.of(rule, web().location("ip", "node1", "-INFINITY").location("ip", "node2", "-INFINITY")
                .location("web-clone", "node3", "-INFINITY").colocation("web-clone", "ip", "INFINITY"))
                .finds(on("web-clone", "col-web-clone-ip").stating("ip")).offersNothing();
    }
}
