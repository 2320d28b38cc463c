package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Selects the Java of the Windows package among stand-ins for JDKs and for conda-forge.
class WindowsJdkTest {

    private static final String SCRIPT = """
            set -euo pipefail
            for part in source-tree contents windows/jdk windows/packages; do . "$REPOSITORY/packaging/$part.bash"; done
            say() { echo "$1"; }
            create_jdk() {
                mkdir -p "$2"/{bin,jmods}
                touch "$2"/{bin/java.exe,bin/jlink,jmods/jdk.jpackage.jmod}
                chmod +x "$2/bin/jlink"
                printf 'JAVA_VERSION="%s"\\nOS_ARCH="amd64"\\n' "$1" > "$2/release"
            }
            micromamba() {
                local version=${*: -1} folder=${*: -2:1}
                version=${version#*=}
                [[ " $offered " == *" $version "* ]] || return 1
                create_jdk "$version" "$folder/lib/jvm"
                create_jdk "$version" "$folder/Library/lib/jvm"
            }
            own() { create_jdk "$1" own; windows_jdk=own jdk=own; }
            windows_jdk='' jlink_jdk='' unmaintained_java='' offered=''
            eval "$1"
            select_windows_jdk
            echo "selected $(major_version "$windows_jdk"); notice: $(java_notice)"
            """;

    @TempDir
    private Path folder;

    private record Outcome(int code, String output) {}

    @Test
    void downloadsTheLongTermRelease() throws Exception {
        assertThat(select("offered='24.0.2 25'").output()).endsWith("selected 25; notice: \n");
    }

    @Test
    void refusesJava24EvenIfAsked() throws Exception {
        Outcome refused = select("offered=24.0.2 unmaintained_java=yes");

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.output()).contains("--windows-jdk");
        assertThat(select("own 24.0.2; unmaintained_java=yes").output()).contains("expected at least 25");
    }

    @ParameterizedTest
    @ValueSource(strings = {"26", "27.0.1"})
    void refusesAnOwnJdkWithoutLongTermSupport(String version) throws Exception {
        Outcome refused = select("own " + version);

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.output()).contains("security updates", "--unmaintained-java");

        Outcome allowed = select("own " + version + "; unmaintained_java=yes");
        assertThat(allowed.code()).isZero();
        assertThat(allowed.output()).containsPattern("selected .*security updates");
    }

    private Outcome select(String settings) throws IOException, InterruptedException {
        Files.copy(Path.of("pom.xml"), folder.resolve("pom.xml"), StandardCopyOption.REPLACE_EXISTING);
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", SCRIPT, "bash", settings).directory(folder.toFile());
        builder.environment().put("REPOSITORY", Path.of("").toAbsolutePath().toString());
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }
}
