package org.quorate.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.lab.LabState;

class LabProgressTest {

    @Test
    void aSilenceNamesTheRunningActionsAtIntervals() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        LabProgress progress = new LabProgress(new TextOutput(new PrintStream(text, true, StandardCharsets.UTF_8), Display.PLAIN));
        Outage outage = FaultTree.of(Facts.of(Designs.cluster().design().topology())).outage(List.of());

        for (long millis = 0; millis < 40_000; millis += 1_000) {
            progress.accept(new LabState(millis, false, outage, List.of(), List.of(), List.of(), List.of(), List.of(),
                    List.of(new LabState.Pending("starting", "remote1")), 0));
        }

        assertThat(text.toString(StandardCharsets.UTF_8).lines()).hasSize(2).allMatch(line -> line.contains("remote1"));
    }

    @Test
    void aSilenceWithoutActionsStatesTheLongestWait() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        LabProgress progress = new LabProgress(new TextOutput(new PrintStream(text, true, StandardCharsets.UTF_8), Display.PLAIN));
        Outage outage = FaultTree.of(Facts.of(Designs.cluster().design().topology())).outage(List.of());

        progress.accept(new LabState(15_000, false, outage, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), 80_000));

        assertThat(text.toString(StandardCharsets.UTF_8)).contains("at most 80 s");
    }
}
