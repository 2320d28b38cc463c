package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.Design;
import org.quorate.model.edit.Changes;
import org.quorate.template.Templates;

class WatchdogCaveatTest {

    @ParameterizedTest
    @CsvSource({"60s, 2.1.5, rack-b, true", "60s, 2.1.6, rack-b, false", "90s, 2.1.5, rack-b, false", "60s, 2.1.5, host:node2, false"})
    void theTimerOfTheFailedLevelEndsTheWait(String timeout, String version, String event, boolean warns) {
        Design design = Templates.named("two-node-qdevice").orElseThrow().create(Map.of());
        design = Changes.property(Changes.property(design, "stonith-timeout", Optional.of(timeout)), "dc-version", Optional.of(version));
        assertThat(Play.engine(design).gaps(List.of(Play.on(design).then(event))))
                .filteredOn(gap -> gap.option().equals(WatchdogCaveat.OPTION)).hasSize(warns ? 1 : 0);
    }
}
