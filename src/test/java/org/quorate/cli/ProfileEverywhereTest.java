package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each command that checks a design uses the design's profile.
class ProfileEverywhereTest {

    private static final Path CASES = Path.of("src/test/resources/profile-cases");
    private static final String BEFORE = CASES.resolve("profile-before.yaml").toString();
    private static final String AFTER = CASES.resolve("profile-after.yaml").toString();

    @Test
    void diff() {
        assertThat(CommandsTest.run("diff", BEFORE, AFTER).out()).contains("SHOP-1");
        assertThat(CommandsTest.run("diff", BEFORE, AFTER, "--format", "pcs").err()).contains("SHOP-1");
    }

    @Test
    void export() {
        assertThat(CommandsTest.run("export", AFTER, "--format", "pcs").out()).contains("SHOP-1");
        assertThat(CommandsTest.run("export", AFTER, "--format", "cib").err()).contains("SHOP-1");
    }

    @Test
    void aMissingProfileIsNamed(@TempDir Path folder) throws IOException {
        Path copy = Files.copy(Path.of(AFTER), folder.resolve("copy.yaml"));
        assertThat(CommandsTest.run("diff", BEFORE, copy.toString()).err()).contains("team.yaml");
    }

    @Test
    void merge(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("team.yaml"), "severities: {RES-07: error}");
        String base = """
                quorate: 2
                cluster:
                  nodes: [{node: node1..node3}]
                  resources:
                    - {primitive: web, agent: "ocf:heartbeat:Dummy"}
                    - {clone: webs, of: web, meta: {globally-unique: true, clone-node-max: 1}}
                settings: {profile: team.yaml}
                """;
        String[] call = {"merge", Files.writeString(folder.resolve("base"), base).toString(),
                Files.writeString(folder.resolve("ours"), base.replace("true", "false")).toString(),
                Files.writeString(folder.resolve("theirs"), base.replace("max: 1", "max: 2")).toString(), "-o", "-"};
        assertThat(CommandsTest.run(call).err()).contains("RES-07");
        Files.writeString(folder.resolve("team.yaml"), "severities: {RES-07: info}");
        assertThat(CommandsTest.run(call).code()).isZero();
    }
}
