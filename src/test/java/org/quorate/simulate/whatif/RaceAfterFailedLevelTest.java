package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.simulate.whatif.state.Warning;

class RaceAfterFailedLevelTest {

    @ParameterizedTest
    @CsvSource({"5s, pine2, false", "30s, pine2, false", "90s, pine1, false", "200s, pine1, true"})
    void aFailedLevelCanUseUpTheDelay(String delay, String winner, boolean isCertain) throws IOException, UnusableFileException {
        String text = Files.readString(Path.of("src/test/resources/machines/disk.yaml"))
                .replace("pcmk_delay_base: 30s", "pcmk_delay_base: " + delay);

        Outcome outcome = Play.on(DesignText.parse("disk", text).design()).then("host:pine1/port1");

        assertThat(outcome.warnings())
                .contains(isCertain ? new Warning.OneFencesFirst(List.of(winner)) : new Warning.FencingRace(List.of(winner)));
    }
}
