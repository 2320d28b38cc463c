package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the launcher and `packaging/setup` on a system without Java. The path has only stand-ins for package managers.
class SetupTest {

    @TempDir
    private Path home;

    private record Outcome(int code, String err) {}

    @BeforeEach
    void createSystem() throws IOException {
        Path bin = Files.createDirectories(home.resolve("bin"));
        for (String tool : List.of("bash", "env", "dirname", "readlink", "find", "cp", "ln", "mkdir", "rm", "touch")) {
            Files.createSymbolicLink(bin.resolve(tool),
                    Stream.of("/bin", "/usr/bin").map(folder -> Path.of(folder, tool)).filter(Files::exists).findFirst().orElseThrow());
        }
        script("bin/id", "echo 1000");
        script("bin/grep", "exit 1");
        script("bin/sudo", "if [[ $1 == ln ]]; then cp ~/maven/mvn ~/bin; else \"$@\"; fi");
        script("bin/ldconfig", "");
        script("offer/bin/ldconfig", "echo libgtk-3.so.0 libXtst.so.6");
        script("maven/mvn", "echo Apache Maven 3.10.3");
        script("bin/curl", "");
        script("bin/sha512sum", "read -r");
        script("bin/tar", "");
        script("offer/jdks/25/bin/javac", "");
        Files.writeString(home.resolve("offer/jdks/25/release"), "JAVA_VERSION=\"25.0.1\"\n");
        script("bin/apt-cache", "echo offered");
    }

    @ParameterizedTest
    @CsvSource({"apt-get, openjdk-25-jdk tar", "dnf, java-25-openjdk-devel tar", "zypper, java-25-openjdk-devel tar",
            "brew, openjdk maven"})
    void runsTheShownCommandOnlyAfterAYes(String manager, String packages) throws Exception {
        manager(manager);

        Outcome refused = run("", "packaging/setup", "jdk", "maven");
        assertThat(refused.code()).isEqualTo(2);
        assertThat(home.resolve("installed")).doesNotExist();

        assertThat(run("yes", "packaging/setup", "jdk", "maven").code()).isZero();
        assertThat(home.resolve("installed")).content().endsWith(packages + "\n");
        assertThat(refused.err()).contains(manager + " " + Files.readString(home.resolve("installed")));
        assertThat(run("", "packaging/setup")).isEqualTo(new Outcome(0, ""));
    }

    @Test
    void theLauncherAsksForGtkOnlyForTheWindow() throws Exception {
        manager("apt-get");

        assertThat(run("", "./quorate").err()).contains("openjdk-25-jdk tar libgtk-3-0");
        Outcome command = run("", "./quorate", "--version");
        assertThat(command.code()).isEqualTo(2);
        assertThat(command.err()).contains("openjdk-25-jdk tar\n");
    }

    @Test
    void usesCondaIfTheDistributionHasNoJdk() throws Exception {
        manager("apt-get");
        script("bin/apt-cache", "[[ $2 != bash ]] || echo offered");
        assertThat(run("yes", "packaging/setup", "jdk").code()).isEqualTo(2);

        script("bin/conda", "mkdir -p \"$4/lib\" && cp -R ~/offer/jdks/25 \"$4/lib/jvm\"");
        assertThat(run("yes", "packaging/setup", "jdk").code()).isZero();
        assertThat(home.resolve(".jdks/conda-25/release")).exists();
        assertThat(home.resolve("installed")).doesNotExist();
    }

    @Test
    void replacesAnOldMavenOnlyWithAnIntactDownload() throws Exception {
        manager("apt-get");
        script("bin/mvn", "echo Apache Maven 3.9.16");
        script("bin/sha512sum", "exit 1");
        assertThat(run("yes", "packaging/setup", "maven").code()).isEqualTo(2);
        assertThat(home.resolve("bin/mvn")).content().contains("3.9.16");

        script("bin/sha512sum", "read -r");
        assertThat(run("yes", "packaging/setup", "maven").code()).isZero();
        assertThat(home.resolve("bin/mvn")).content().contains("3.10.3");
    }

    @Test
    void failsIfTheInstallationHasNoEffect() throws Exception {
        script("bin/dnf", "");

        assertThat(run("yes", "packaging/setup").code()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLauncherRemovesReplacedLibrariesAndKeepsCustomRules(boolean isBuilt) throws Exception {
        Path tree = sourceTree();
        script("bin/mvn", "cd ~/tree/target && printf lib/pdf-3.0.8.jar:lib/fx-26.jar:lib/fx-26-linux.jar > lib.classpath"
                + " && touch lib/{pdf-3.0.8,fx-26,fx-26-linux}.jar quorate.jar");
        if (isBuilt) {
            run("", home + "/bin/mvn");
        }

        assertThat(run("", tree + "/quorate", "--version").code()).isZero();

        assertThat(tree.resolve("target/lib").toFile().list()).containsExactlyInAnyOrder("pdf-3.0.8.jar", "fx-26.jar", "fx-26-linux.jar",
                "pdf-rules-1.0.jar", "team.jar");
        assertThat(home.resolve("arguments")).content().contains("pdf-3.0.8.jar").doesNotContain("pdf-3.0.7.jar");
    }

    @Test
    void aFailedBuildNamesItsStepsAndShowsOnlyMavensErrors() throws Exception {
        Path tree = sourceTree();
        script("bin/mvn", """
                for number in {1..100}; do echo "[INFO] Downloaded from central: $number.jar"; done
                echo '[INFO] --- compiler:3.15.0:compile (default-compile) @ quorate ---'
                echo '[ERROR] Facts.java: cannot find symbol'
                exit 1""");

        Outcome build = run("", tree + "/quorate", "--version");

        assertThat(build.code()).isEqualTo(2);
        assertThat(build.err()).containsSubsequence("step 1 of 3", "100 files downloaded", "step 2 of 3", "cannot find symbol", "failed")
                .doesNotContain("[INFO]", "step 3");
    }

    private Path sourceTree() throws IOException {
        for (String file : List.of("quorate", "packaging/source-tree.bash", "packaging/find-jdk.bash")) {
            script("tree/" + file, Files.readString(Path.of(file)));
        }
        for (String file : List.of("pom.xml", "src/main/file", "packaging/setup", "packaging/command.options", "target/lib/pdf-3.0.7.jar",
                "target/lib/fx-25-linux.jar", "target/lib/pdf-rules-1.0.jar", "target/lib/team.jar")) {
            script("tree/" + file, "");
        }
        script("jdks/25/bin/javac", "");
        script("jdks/25/bin/java", "echo \"$*\" > ~/arguments");
        Files.writeString(home.resolve("jdks/25/release"), "JAVA_VERSION=\"25.0.1\"\n");
        return home.resolve("tree");
    }

    private void manager(String name) throws IOException {
        script("bin/" + name, "[[ $* != *install* ]] || { echo \"$*\" >> ~/installed; cp -R ~/offer/* ~; }\n"
                + "[[ $* != *maven* ]] || cp ~/maven/mvn ~/bin");
    }

    private void script(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, "#!/bin/bash\n" + text + "\n").toFile().setExecutable(true)).isTrue();
    }

    private Outcome run(String answer, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectInput(new File("/dev/null"));
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", home.toString(), "PATH", home + "/bin", "QUORATE_JDKS", home + "/jdks",
                "QUORATE_SETUP", answer));
        Process process = builder.start();
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.getInputStream().readAllBytes()).isEmpty();
        return new Outcome(process.waitFor(), err);
    }
}
