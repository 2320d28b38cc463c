package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.Design;
import org.quorate.simulate.sweep.EffectReader;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.state.Warning;

class RemoteResetsTest {
    private static final Warning MAY_RESET = new Warning.RemoteMayReset(List.of("r1"));

    /// n1 holds the connection. `front` is ordered after `app`, which runs on r1; `other` is unrelated.
    private static Design cluster(String version, String... edits) {
        Stream<String> usual = Stream.of("design: {pacemaker: 2.1.8}", version.isEmpty() ? "" : "design: {pacemaker: '" + version + "'}",
                "  constraints:", """
                            - {primitive: front, agent: 'systemd:front'}
                            - {primitive: other, agent: 'systemd:other'}
                          constraints:
                            - {location: holder, resource: r1, node: n1, score: 100}
                            - {location: front-on-n2, resource: front, node: n2, score: 100}
                            - {location: other-on-n3, resource: other, node: n3, score: 100}
                            - {order: app-front, first: app, then: front}\
                        """);
        return design("remote-sbd", Stream.concat(usual, Stream.of(edits)).toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1.23", "2.0.3", "2.0"})
    void theLossOfTheHolderMayResetTheRemoteNode(String version) {
        Design design = cluster(version);
        Outcome outcome = Play.on(design).then("host:n1");

        assertThat(outcome.warnings()).containsExactly(MAY_RESET);
        assertThat(ServiceImpact.of(Play.engine(design), outcome).isHarmless()).isFalse();
    }

    @Test
    void theDoubtConcernsTheServicesThatNeedTheNode() {
        WhatIf whatIf = Play.engine(cluster("2.0.3"));
        Outcome outcome = Play.on(cluster("2.0.3")).then("host:n1");

        assertThat(new EffectReader(whatIf).of(outcome, ServiceImpact.of(whatIf, outcome).results())).containsOnlyKeys("app", "front")
                .allSatisfy((_, effect) -> assertThat(effect.doubt()).contains(MAY_RESET.text()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"host:n2", "standby:n1", "host:r1"})
    void otherEventsCauseNoReset(String event) {
        assertThat(Play.on(cluster("2.0.3")).then(event).warnings()).doesNotContain(MAY_RESET);
    }

    @Test
    void sbdOfLaterVersionsDoesNotSeeTheConnection() {
        assertThat(Play.on(cluster("2.0.5")).then("host:n1").warnings()).isEmpty();
    }

    @Test
    void anUnknownVersionIsAWarningIfOnlyTheWatchdogFences() {
        Design design = cluster("", "pcmk_host_list: r1", "pcmk_host_list: other");

        assertThat(Play.on(design).then("host:n1").warnings()).containsExactly(MAY_RESET);
    }

    @Test
    void anUnknownVersionIsOtherwiseAnAssumption() {
        Outcome outcome = Play.on(cluster("")).then("host:n1");

        assertThat(outcome.warnings()).isEmpty();
        assertThat(Play.engine(cluster("")).gaps(List.of(outcome))).map(Gap::option).contains(RemoteResets.VERSION);
    }
}
