package org.quorate.rules.remote.spread;

import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.rules.RuleVerdict;

class Rem21PreferenceIsNotConfinementTest {

    private final Rem21PreferenceIsNotConfinement rule = new Rem21PreferenceIsNotConfinement();

    @Test
    void aPreference() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").guest("vm2", "g2").resource("A").location("A", "g1", "INFINITY")
                .location("A", "g2", "100")).finds(on("A").stating("g1", "g2", "node1", "1")).about("A").everyFixRemoves();
    }

    @Test
    void confined() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").resource("A").confine("A", "g1")).findsNothing();
    }

    @Test
    void allOthersBanned() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).guest("vm1", "g1").resource("A").location("A", "g1", "100")
                .location("A", "node1", "-INFINITY")).findsNothing();
    }

    @Test
    void clusterNodesArePreferredAsWell() {
        RuleVerdict.of(rule, Designs.cluster().nodes(1).guest("vm1", "g1").resource("A").location("A", "g1", "100")
                .location("A", "node1", "50")).findsNothing();
    }

    @Test
    void aMandatoryColocationConfinesTheOneThatFollows() {
        for (String preferred : new String[] {"g1", "g2"}) {
            RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").guest("vm2", "g2").resource("A").resource("B").confine("B", "g1")
                    .location("A", preferred, "100").colocation("A", "B", "INFINITY")).findsNothing();
        }
    }

    @Test
    void onlyTheNodesOfWhatItFollowsAreNamed() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).guest("vm1", "g1").resource("A").resource("B").location("B", "node1", "-INFINITY")
                .location("A", "g1", "100").colocation("A", "B", "INFINITY")).finds(on("A").stating("g1", "node2"));
    }
}
