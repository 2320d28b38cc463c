package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Tests the event `cold-start`.
class PowerLossTest {

    private static Designs web(int hosts) {
        return Designs.cluster().hosts(hosts).fenceEach().resource("web");
    }

    private static long seconds(Outcome outcome) {
        return outcome.downtime(outcome.fate("web").orElseThrow()).orElseThrow().seconds();
    }

    @Test
    void theAbsentNodeIsFencedBeforeAnythingStarts() {
        Outcome whole = Play.on(web(3)).then("cold-start");
        Outcome reduced = Play.on(web(3)).then("cold-start-without:host1");

        assertThat(whole.fenced()).isEmpty();
        assertThat(reduced.fenced()).singleElement().matches(each -> each.node().equals("node1") && each.reason().word().equals("unseen"));
        assertThat(seconds(reduced)).isGreaterThan(seconds(whole));
        assertThat(Play.on(web(3)).then("cold-start-without:host1", "fence-node1").after().placement()).doesNotContainKey("web");
        assertThat(Play.on(web(3).property("startup-fencing", "false")).then("cold-start-without:host1"))
                .matches(outcome -> outcome.fenced().isEmpty() && outcome.after().placement().containsKey("web"));
    }

    @Test
    void twoNodesWaitForEachOther() {
        Play play = Play.on(web(2));

        assertThat(play.then("cold-start-without:host1")).matches(outcome -> !outcome.isQuorate() && outcome.fenced().isEmpty());
        assertThat(play.condition().placement()).doesNotContainKey("web");
        assertThat(play.then("return:host1").after().placement()).containsKey("web");
        assertThat(Play.on(web(2).qdevice("ffsplit")).then("cold-start-without:host1").after().placement()).containsEntry("web", "node2");
    }

    @Test
    void failCountsAreForgotten() {
        Play play = Play.on(web(3).confine("web", "node1"));
        play.then("start-fails:web@node1");

        assertThat(play.condition().placement()).doesNotContainKey("web");
        assertThat(play.then("cold-start").after().placement()).containsEntry("web", "node1");
    }

    @Test
    void theStartDelayOfSbdCounts() {
        Outcome prompt = Play.on(web(3).sbd()).then("cold-start");

        assertThat(seconds(Play.on(web(3).sbd().sbdOption("SBD_DELAY_START", "40")).then("cold-start"))).isEqualTo(seconds(prompt) + 40);
    }

    @Test
    void anObjectOfThatNameStillFails() throws UnclearEventException {
        EventWords words = Play.engine(web(3).rack("cold-start").design()).words();
        Event start = new Event.ColdStart(Optional.empty());

        assertThat(words.event("cold-start")).isInstanceOf(Event.Fail.class);
        assertThat(words.event(words.of(start))).isEqualTo(start);
    }
}
