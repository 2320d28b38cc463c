package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Quorate;

/// Builds the example of docs/custom-rules.md with the commands of that page, and runs Quorate with the jar.
class RuleJarTest {

    private static final Path JDK_TOOLS = Path.of(System.getProperty("java.home"), "bin");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(?:sh|\\w+ title=\"(?<name>.+?)\")\\n(?<text>.*?)^```$");
    private static final String DESIGN = """
            quorate: 9
            cluster:
              name: shop
              nodes: [{node: node1}]
              properties: {stop-orphan-resources: false}
            """;

    @TempDir
    static Path folder;

    private record Result(int code, String output) {
    }

    @BeforeAll
    static void build() throws IOException, InterruptedException {
        Files.createDirectory(folder.resolve("lib"));
        Files.createSymbolicLink(folder.resolve("quorate.jar"), Path.of("target/classes").toAbsolutePath());
        String page = Files.readString(Path.of("docs/custom-rules.md"));
        Matcher block = BLOCK.matcher(page.substring(page.indexOf("## Rules in Java")));
        while (block.find()) {
            Files.writeString(folder.resolve(block.group("name") == null ? "build.sh" : block.group("name")), block.group("text"));
        }
        assertThat(run(List.of("bash", "-e", "build.sh"))).isEqualTo(new Result(0, ""));
    }

    private static Result run(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", JDK_TOOLS + File.pathSeparator + System.getenv("PATH"));
        builder.environment().put("QUORATE", folder.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }

    private static Result quorate(String rules, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(JDK_TOOLS.resolve("java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + rules, Quorate.class.getName()));
        command.addAll(List.of(arguments));
        return run(command);
    }

    @Test
    void theRuleIsCheckedExplainedAndFixed() throws IOException, InterruptedException {
        Path design = Files.writeString(folder.resolve("shop.yaml"), DESIGN);
        String jar = "lib/shop-rules.jar";

        assertThat(quorate(jar, "check", "shop.yaml").output()).containsPattern("shop.yaml:5:\\d+: warning SHP-01: stop-orphan-resources");
        assertThat(quorate(jar, "explain", "SHP-01").output()).contains("Pacemaker neither stops nor monitors");
        assertThat(quorate(jar, "fix", "shop.yaml", "SHP-01").output()).contains("SHP-01");
        assertThat(design).content().doesNotContain("stop-orphan-resources");
    }

    /// A released jar links to these signatures, so it breaks even if its source would still compile.
    @Test
    void theExampleLinksToTheReleasedSignatures() throws IOException {
        List<String> used = new ArrayList<>();
        for (PoolEntry entry : ClassFile.of().parse(folder.resolve("classes/com/example/OrphansAreStopped.class")).constantPool()) {
            if (entry instanceof MemberRefEntry member && member.owner().asInternalName().startsWith("org/quorate/")) {
                String signature = member.owner().asInternalName() + "." + member.name() + member.type();
                used.add(member.tag() == PoolEntry.TAG_METHODREF ? signature : "interface " + signature);
            }
        }

        assertThat(used).containsExactlyInAnyOrder("org/quorate/analysis/Facts.topology()Lorg/quorate/model/Topology;",
                "org/quorate/model/Topology.cluster()Lorg/quorate/model/Cluster;",
                "org/quorate/model/Cluster.property(Ljava/lang/String;)Ljava/util/Optional;",
                "org/quorate/model/CibBoolean.isTrue(Ljava/lang/String;)Z",
                "org/quorate/rules/Problem.of(Ljava/lang/String;[Lorg/quorate/model/ElementId;)Lorg/quorate/rules/Problem;",
                "org/quorate/rules/Problem.at(Ljava/lang/String;)Lorg/quorate/rules/Problem;",
                "org/quorate/rules/Problem.fix(Lorg/quorate/model/edit/Edit;)Lorg/quorate/rules/Problem;",
                "org/quorate/rules/Remedy.removeProperty(Ljava/lang/String;)Lorg/quorate/model/edit/Edit;");
    }

    /// Copies the example's classes, and replaces a text of the same length in the class of the rule.
    private static Path variant(String name, String old, String replacement) throws IOException {
        Path copy = folder.resolve(name);
        FileUtils.copyDirectory(folder.resolve("classes").toFile(), copy.toFile());
        Path rule = copy.resolve("com/example/OrphansAreStopped.class");
        Files.writeString(rule, Files.readString(rule, StandardCharsets.ISO_8859_1).replace(old, replacement), StandardCharsets.ISO_8859_1);
        Files.writeString(folder.resolve("other.yaml"), DESIGN);
        return copy;
    }

    @ParameterizedTest
    @CsvSource({"isTrue, isGone, SHP-01, uses a class or method that this release does not have",
            "SHP-01, SHP-02, SHP-02, has no usable page (missing rule page /rules/SHP-02.md)", "SHP-01, SHOP-1, SHOP-1, needs an id"})
    void aMistakeNamesTheRuleAndItsJar(String old, String replacement, String id, String fault) throws IOException, InterruptedException {
        Result result = quorate(variant(replacement, old, replacement).toString(), "check", "other.yaml");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.output()).startsWith("quorate: custom rule " + id).contains("/%s/ %s".formatted(replacement, fault)).hasLineCount(
                1);
    }

    @Test
    void thePageCanBeWrittenOnWindows() throws IOException, InterruptedException {
        Path classes = variant("windows", "", "");
        Path page = classes.resolve("rules/SHP-01.md");
        Files.writeString(page, Files.readString(page).replace("\n", "\r\n"));

        assertThat(quorate(classes.toString(), "check", "other.yaml").output()).contains("warning SHP-01");
    }
}
