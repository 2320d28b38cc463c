package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cli.output.Streams;

/// Input that no analysis could finish is refused with its reason, and any defect ends with 70 and one line.
class LimitsTest {

    private static final String CASES = "src/test/resources/limits/";
    private static final int DEEP = 20_000;

    @TempDir
    private Path folder;

    private Answer check(String text) throws IOException {
        return Answer.to("check", Files.writeString(folder.resolve("input"), text).toString());
    }

    private static String design(String resources, String more) {
        return "quorate: 2\ncluster:\n  nodes: [{node: n1}]\n  resources: [{primitive: p, agent: \"ocf:heartbeat:Dummy\"}, %s]\n  %s\n"
                .formatted(resources, more);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group-in-itself.yaml | group-in-itself.yaml:6:20: web is a member of itself.
            slow-clone-max.yaml  | slow-clone-max.yaml:7:32: clone-max of c is 99999999; Quorate supports at most 1000 instances.
            slow-pattern.xml     | The pattern of l needs more than 100000 steps
            """)
    void everyCommandRefusesIt(String name, String message) {
        String file = CASES + name;

        for (List<String> command : List.of(List.of("check"), List.of("sweep"), List.of("simulate", "--fail", "n1"), List.of("diff", file),
                List.of("export", "--format", "svg"), List.of("fix", "-o", "-"))) {
            Answer answer = Answer.to(Stream.concat(command.stream(), Stream.of(file)).toArray(String[]::new));

            assertThat(answer.code()).as("%s", command).isEqualTo(2);
            assertThat(answer.err()).contains(message);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {group: a, members: [p, b]}, {group: b, members: [a]}             | | a is a member of itself, through b
            {group: o, members: [a]}, {clone: a, of: a}                       | | a is a member of itself
            {clone: c, of: g}, {group: g, members: [p, c]}                    | | c is a member of itself, through g
            {clone: c, of: c, meta: {oops: 1}, oops: 1}                       | | oops
            {clone: c, of: p} | resourceDefaults: {clone-max: 99999999999}      | clone-max in the resource defaults
            {clone: c, of: p, meta: {clone-max: 1001}}                        | | clone-max of c is 1001
            """)
    void otherFormsAreRefusedToo(String resources, String more, String message) throws IOException {
        Answer answer = check(design(resources, more == null ? "" : more));

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains(message);
    }

    @Test
    void aHugeBundleIsRefused() throws IOException {
        assertThat(check("node 1: n1\nbundle b podman image=x replicas=5000000\n").err()).contains("replicas of b is 5000000");
    }

    @Test
    void aPatternThatBacktracksWithoutReadingIsRefused() throws IOException {
        String location = "constraints: [{location: l, pattern: \"p%sx\", node: n1, score: 1}]".formatted("(|)".repeat(60));

        assertThat(check(design("{clone: app, of: p}", location)).err()).contains("The pattern of l needs more than");
    }

    @Test
    void manyStarsInACustomRuleAreAnswered() {
        Answer answer = Answer.to("check", CASES + "slow-profile-design.yaml", "--profile", CASES + "slow-profile.yaml");

        assertThat(answer.out()).contains("SHOP-1");
    }

    static Stream<String> deeplyNested() {
        String condition = "( ".repeat(DEEP) + "a eq 1" + " )".repeat(DEEP);
        String groups = IntStream.range(0, DEEP).mapToObj(i -> "{group: g%d, members: [g%d]}".formatted(i, i + 1))
                .collect(Collectors.joining(",\n    "));
        String indented = IntStream.range(0, 3000).mapToObj(i -> " ".repeat(i + 1) + "Group: g" + i).collect(Collectors.joining("\n"));
        return Stream.of(design(groups, ""), design("[".repeat(DEEP) + "]".repeat(DEEP), ""),
                "<cib><configuration><resources>" + "<group id='g'>".repeat(DEEP), "totem {\n" + "a {\n".repeat(DEEP),
                "{\"primitives\": " + "[".repeat(DEEP) + "]".repeat(DEEP) + ", \"clones\": [], \"groups\": [], \"bundles\": []}",
                "ha_cluster_cluster_name: a\nha_cluster_resource_primitives: " + "[".repeat(DEEP) + "]".repeat(DEEP),
                "ha_cluster_cluster_name: a\nha_cluster_resource_primitives: &loop [*loop]",
                "node 1: n1\nprimitive p Dummy\nlocation l p rule 1: " + condition,
                "node 1: n1\nprimitive p Dummy\ngroup g0 p\n"
                        + IntStream.range(0, 5000).mapToObj(i -> "group g%d g%d\n".formatted(i + 1, i)).collect(Collectors.joining()),
                "pcs resource create p ocf:heartbeat:Dummy\npcs constraint location p rule score=1 "
                        + condition.replace("(", "\\(").replace(")", "\\)"),
                "pcs resource create p ocf:heartbeat:Dummy fake=" + "$(".repeat(DEEP) + ")".repeat(DEEP),
                "Cluster Name: a\nResources:\n" + indented);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("deeplyNested")
    void deepNestingIsAnErrorInEveryFormat(String text) throws IOException {
        Answer answer = check(text);

        assertThat(answer.code()).as(answer.err()).isEqualTo(2);
    }

    static Stream<Error> errors() {
        return Stream.of(new StackOverflowError(), new OutOfMemoryError(), new AssertionError());
    }

    @ParameterizedTest
    @MethodSource("errors")
    void anErrorOfTheJvmEndsWith70AndOneLine(Error error) throws IOException {
        InputStream failing = new InputStream() {
            @Override
            public int read() {
                throw error;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                throw error;
            }
        };
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(said, true, StandardCharsets.UTF_8);

        assertThat(CommandsTest.commands(new Streams(failing, print, print, false)).run("check", "-")).isEqualTo(70);
        assertOneLineNamesALog(said, error);
    }

    @Test
    void aLackOfMemorySaysHowToAllowMore() throws IOException {
        String line = Defect.report(new OutOfMemoryError());
        Files.delete(Path.of(line.substring(line.indexOf("Details: ") + "Details: ".length())));

        assertThat(line).containsPattern("set the environment variable _JAVA_OPTIONS=-Xmx\\d+g");
    }

    @Test
    void aDefectOnAnotherThreadIsReportedOnce() throws InterruptedException, IOException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        List<Integer> codes = new ArrayList<>();
        UncaughtDefects handler = new UncaughtDefects(new PrintStream(said, true, StandardCharsets.UTF_8), codes::add);
        Error error = new StackOverflowError();

        for (int i = 0; i < 2; i++) {
            Thread.ofPlatform().uncaughtExceptionHandler(handler).start(() -> {
                throw error;
            }).join();
        }

        assertThat(codes).containsExactly(70);
        assertOneLineNamesALog(said, error);
    }

    private static void assertOneLineNamesALog(ByteArrayOutputStream said, Error error) throws IOException {
        String text = said.toString(StandardCharsets.UTF_8).strip();
        Path log = Path.of(text.substring(text.lastIndexOf(' ') + 1));

        assertThat(text).hasLineCount(1).startsWith("quorate: ");
        assertThat(log).content().contains(error.getClass().getName());
        Files.delete(log);
    }

    @Test
    void aNameThatIsNoIdIsAFindingInADesignAndInACib() throws IOException {
        String cib = "<cib><configuration><resources><primitive id='1st-web' class='lsb' type='web'/></resources></configuration></cib>";

        for (String text : List.of(design("{primitive: 1st-web, agent: \"lsb:web\"}", ""), cib)) {
            assertThat(Answer.typing(text, "check", "-", "--format", "json").objects("NOD-16")).containsExactly("1st-web");
        }
    }
}
