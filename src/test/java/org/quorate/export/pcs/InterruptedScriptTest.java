package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;

/// The guarded script at a terminal, stopped before it has changed anything: it says so, and leaves nothing behind. `ScriptsOnAClusterTest`
/// stops it later.
class InterruptedScriptTest {
    private static final String NOTHING = "Nothing has been changed.";
    private static final int CTRL_C = 130;
    private static final int HANG_UP = 129;

    @TempDir
    private Path folder;

    @BeforeEach
    void needsPcs() {
        RealTool.require("pcs");
    }

    private Outcome answered(Designs designs, String... answers) {
        return new ScriptRun(folder, new PcsExporter().export(designs.design(), ExportOptions.DEFAULT).text())
                .atTerminal(List.of(answers), Map.of("TERM", "xterm"), "--offline", "cib.xml");
    }

    private static Designs tiny() {
        return Designs.cluster().named("tiny").nodes(1).property("stonith-enabled", "false").resource("web", "ocf:pacemaker:Dummy");
    }

    private void assertStopped(Outcome outcome, int status, String... said) throws IOException {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(status);
        assertThat(outcome.output()).contains(said);
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .noneMatch(name -> name.startsWith("tiny-") || name.startsWith("cib.xml"));
        }
    }

    @Test
    void whileItBuilds() throws IOException {
        assertStopped(answered(tiny(), "resource create=>^C"), CTRL_C,
                "Stopped at: pcs resource create --no-default-ops web ocf:pacemaker:Dummy. " + NOTHING);
    }

    @Test
    void atItsQuestion() throws IOException {
        assertStopped(answered(tiny(), "to continue: =>^C"), CTRL_C, "Stopped. " + NOTHING);
        assertStopped(answered(tiny(), "to continue: =>no"), 1, "Not changed.", "Stopped. " + NOTHING);
    }

    @Test
    void byALostConnection() throws IOException {
        assertStopped(answered(tiny(), "to continue: =>HUP"), HANG_UP, "2 to add");
    }

    @Test
    void byAFailingStep() throws IOException {
        assertStopped(answered(tiny().resource("ip", "ocf:heartbeat:IPaddr2")), 1, "required resource option 'ip' is missing",
                "Stopped at: pcs resource create --no-default-ops ip ocf:heartbeat:IPaddr2. " + NOTHING);
    }

    @Test
    void notAtAll() {
        Outcome outcome = answered(tiny(), "to continue: =>yes");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(folder.resolve("cib.xml")).content().contains("id=\"web\"");
    }
}
