package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.importing.source.Source;
import org.quorate.platform.OperatingSystem;

/// Runs commands in JVMs that have the properties of other systems.
class OtherSystemsTest {

    private static final String DESIGN = "src/test/resources/fixed-designs/two-node-qdevice.yaml";
    private static final String CLASSES = System.getProperty("java.class.path");

    @TempDir
    Path folder;

    /// Runs each argument as one command.
    static final class Calls {

        public static void main(String[] calls) {
            System.exit(Stream.of(calls).mapToInt(call -> Commands.onStandardStreams().run(call.split(" ", -1))).max().orElseThrow());
        }
    }

    private ProcessBuilder jvm(String classes, String lineEnd, List<String> calls) {
        return new ProcessBuilder(Stream.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.awt.headless=true", "-Duser.home=" + folder,
                "-Dline.separator=" + lineEnd, "-cp", classes, Calls.class.getName()), calls.stream()).toList());
    }

    private String output(ProcessBuilder jvm) throws IOException, InterruptedException {
        Path errors = folder.resolve("errors");
        Process process = jvm.redirectError(errors.toFile()).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(process.waitFor()).as(Files.readString(errors)).isLessThan(ExitCode.UNUSABLE);
        return output;
    }

    @Test
    void textHasLfWhereTheSystemHasCrlf() throws Exception {
        List<String> calls =
                new ArrayList<>(List.of("schema", "rules", "completion bash", "completion zsh", "import samples/review-me -o -",
                        "simulate " + DESIGN + " --fail node1", "diff " + DESIGN + " samples/review-me"));
        Stream.of("pcs", "cib", "corosync", "crmsh", "ansible", "svg", "drawio", "csv", "report")
                .forEach(format -> calls.add("export " + DESIGN + " --format " + format));
        Stream.of("text", "json", "sarif", "github").forEach(format -> calls.add("check samples/review-me --format " + format));

        assertThat(output(jvm(CLASSES, "\r\n", calls)).split("\n", -1)).hasSizeGreaterThan(1000)
                .filteredOn(line -> line.contains("\r")).isEmpty();
    }

    @Test
    void picturesNeedNoSystemFont() throws Exception {
        ProcessBuilder jvm = jvm(CLASSES, "\n", List.of("export " + DESIGN + " --format png", "export " + DESIGN + " --format pdf"));
        jvm.environment().put("FONTCONFIG_FILE", Files.writeString(folder.resolve("fonts.conf"), "<fontconfig/>").toString());

        assertThat(output(jvm)).contains("IEND", "%%EOF");
    }

    @Test
    void lessonsAreFoundInAnyInstallFolder() throws Exception {
        Path jar = Files.createDirectory(folder.resolve("Program Files (x86) #1 100% [a+b]")).resolve("lessons.jar");
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "cf", jar.toString(), "-C", "src/main/resources",
                "lessons")).isZero();

        assertThat(output(jvm(jar + File.pathSeparator + CLASSES, "\n", List.of("learn")))).contains("144");
    }

    @Test
    void theNameOfAnInputNeedNotBeAPath() throws Exception {
        String name = "ssh:node1/\0/cib.xml";
        try (InputStream in = Files.newInputStream(Path.of("samples/review-me/cib.xml"))) {
            assertThat(Source.read(name, in).files().getFirst().name()).isEqualTo(name);
        }
    }

    @Test
    void theFixHintUsesTheQuotesOfWindows() {
        assertThat(FixHint.line(List.of("C:\\work\\a.yaml", "my work\\"), OperatingSystem.WINDOWS))
                .contains("C:\\work\\a.yaml \"my work\\\\\"");
    }

    @Test
    void thereIsNoFixHintThatWindowsWouldExpand() {
        for (String name : List.of("%TEMP%.yaml", "$(date).yaml", "a”b.yaml")) {
            assertThat(FixHint.line(List.of(name), OperatingSystem.WINDOWS)).isEmpty();
            assertThat(FixHint.line(List.of(name), OperatingSystem.LINUX)).isPresent();
        }
    }
}
