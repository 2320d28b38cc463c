package org.quorate.simulate.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HarmTest {

    private static Harm blocked(String... lost) {
        return new Harm(false, false, Set.of("node1"), Set.of(lost), Set.of());
    }

    private static Harm down(String... lost) {
        return new Harm(false, false, Set.of(), Set.of(lost), Set.of());
    }

    @Test
    void eachResultIsWorseThanThoseBeforeIt() {
        Harm noQuorum = new Harm(false, true, Set.of(), Set.of("web", "db"), Set.of());
        Harm twoWriters = new Harm(true, false, Set.of(), Set.of(), Set.of());
        List<Harm> rising = List.of(Harm.NONE, blocked(), down("web"), blocked("web"), down("web", "db"), blocked("web", "db"), noQuorum,
                twoWriters);

        for (int i = 0; i < rising.size(); i++) {
            for (Harm milder : rising.subList(0, i)) {
                assertThat(rising.get(i).isWorseThan(milder)).as("%s after %s", rising.get(i), milder).isTrue();
                assertThat(milder.isWorseThan(twoWriters) || milder.isWorseThan(noQuorum)).isFalse();
            }
        }
    }

    @Test
    void sparingOneServiceDoesNotMakeUpForLosingAnother() {
        assertThat(down("web").isWorseThan(down("db", "mail"))).isTrue();
    }

    @Test
    void itIsChanceWhichServiceWaitsForANodeThatCannotBeFenced() {
        assertThat(blocked("web").isWorseThan(blocked("db"))).isFalse();
    }
}
