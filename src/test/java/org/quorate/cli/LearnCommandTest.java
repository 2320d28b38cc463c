package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.output.LearnCsv;
import org.quorate.cli.output.Streams;
import org.quorate.lesson.Progress;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// `quorate learn`
class LearnCommandTest {

    private static final Path LESSON = Path.of("src/main/resources/lessons/01-read-a-cluster");

    @TempDir
    private Path folder;

    private String answer(String name, String of) throws IOException {
        return Files.copy(LESSON.resolve(of), folder.resolve(name)).toString();
    }

    @Test
    void listsPrintsAndStarts() {
        assertThat(Answer.to("learn").out()).contains("04  No recovery without fencing").hasLineCount(15);
        assertThat(Answer.to("learn", "1").out()).contains("Question 1: web runs on node1", "Task: Change the constraint web-on-node1")
                .isEqualTo(Answer.to("learn", "Read a cluster").out()).isEqualTo(Answer.to("learn", LESSON.toString()).out());
        String mine = folder.resolve("mine.yaml").toString();
        assertThat(Answer.to("learn", "01", "-o", mine).code()).isZero();
        assertThat(Path.of(mine)).hasSameTextualContentAs(LESSON.resolve("start.yaml"));
        Answer again = Answer.to("learn", "01", "-o", mine);
        assertThat(again.code()).isEqualTo(2);
        assertThat(again.err()).contains("already exists");
        assertThat(Answer.to("learn", "01-read-a-clustr").err()).contains("Did you mean 01-read-a-cluster?");
    }

    @Test
    void scoresOne() throws IOException {
        Answer open = Answer.to("learn", "01", answer("mine.yaml", "start.yaml"));
        assertThat(open.code()).isEqualTo(1);
        assertThat(open.out()).contains("NOT MET  node1 crashes: web runs (it is stopped)", "Not solved, 0 of 10 points, 0 changes",
                "Reason: if host node1 fails, web stays stopped.")
                .doesNotContain("A cluster keeps services running");
        Answer solved = Answer.to("learn", "01", answer("good.yaml", "solution.yaml"));
        assertThat(solved.code()).isZero();
        assertThat(solved.out()).startsWith("Solved, 10 of 10 points, 1 change").contains("minute later? web runs nowhere.",
                "A cluster keeps services running");
        JsonNode json =
                new ObjectMapper().readTree(Answer.to("learn", "01", folder.resolve("good.yaml").toString(), "--format", "json").out());
        assertThat(json.propertyNames()).containsExactly("lesson", "design", "solved", "points", "of", "changes", "goals");
        assertThat(json.at("/goals/0").propertyNames()).containsExactly("goal", "met", "actual");
    }

    @Test
    void remembersWhatIsSolved() throws IOException {
        Progress progress = new Progress(Optional.of(folder.resolve("state/lessons")));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Commands commands = new Commands(new Streams(InputStream.nullInputStream(), new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8), false), progress);
        commands.run("learn", "01", answer("open.yaml", "start.yaml"));
        assertThat(progress.solved()).isEmpty();
        commands.run("learn", "01", answer("good.yaml", "solution.yaml"));
        commands.run("learn");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("Read a cluster                     solved",
                "Count the votes                     8 min");
    }

    @Test
    void scoresAClass() throws IOException {
        String anna = answer("anna.yaml", "solution.yaml");
        String ben = answer("ben.yaml", "trap-another-wall.yaml");
        String cleo = answer("cleo.yaml", "start.yaml");
        Answer table = Answer.to("learn", "01", anna, ben, cleo);
        assertThat(Answer.to("learn", "01", folder.toString()).out()).isEqualTo(table.out());
        assertThat(table.code()).isEqualTo(1);
        assertThat(table.out()).startsWith("Read a cluster: solved by 1 of 3.");
        String dan = answer("dan.yaml", "start.yaml");
        assertThat(Answer.to("learn", "01", anna, ben, cleo, dan).out().replaceAll(" +", " ")).contains("anna.yaml solved 10 of 10\n",
                "ben.yaml not solved 0 of 10 5\n", "(most missed first)\n 3 2 node1 crashes: web runs\n 5 1 node2 crashes: web runs");
        answer("eve.yaml.txt", "solution.yaml");
        assertThat(Answer.to("learn", "01", folder.toString()).err()).contains("Skipped ", "eve.yaml.txt");
        JsonNode json = new ObjectMapper().readTree(Answer.to("learn", "01", folder.toString(), "--format", "json").out());
        assertThat(json.get("designs")).hasSize(4);
        assertThat(json.at("/missed/0")).hasToString("{\"goal\":\"node1 crashes: web runs\",\"times\":2}");

        String broken = Files.writeString(folder.resolve("=dora.yaml"), "quorate: 1\nclster: {}\n").toString();
        Answer csv = Answer.to("learn", "01", anna, cleo, broken, "--format", "csv");
        assertThat(csv.code()).isEqualTo(2);
        assertThat(csv.err()).contains("=dora.yaml:2:1: clster is not a valid key");
        assertThat(csv.out().lines()).hasSize(5).first().asString().startsWith("design,solved,points,of,changes,the design has no error,");
        assertThat(csv.out()).contains("anna.yaml,yes,10,10,1,yes", "=dora.yaml,cannot be used,,,,,", "missed by,,,,,0,0,1,0");
    }

    @Test
    void aWrongFileEarnsNothing() throws IOException {
        // it meets every goal of lesson 4
        Answer other = Answer.to("learn", "04", answer("anna.yaml", "solution.yaml"));
        assertThat(other.code()).isEqualTo(2);
        assertThat(other.out()).isEmpty();
        assertThat(other.err()).contains("anna.yaml is the design of lesson 01-read-a-cluster, so it gets no points");
        assertThat(Answer.to("learn", "06", "src/test/resources/fixed-designs/two-node-qdevice.yaml").out()).as("has its title by chance")
                .doesNotContain("Not solved");
        Path retitled = Files.writeString(folder.resolve("ben.yaml"),
                Files.readString(LESSON.resolve("trap-another-wall.yaml")).replaceFirst("title: .*", "title: Ben's"));
        Answer table = Answer.to("learn", "01", retitled.toString(), "src/test/resources/fixed-designs/three-node-remotes-guests.yaml");
        assertThat(table.out()).containsPattern("ben.yaml +not solved").containsPattern("guests.yaml +wrong file\n");
    }

    @Test
    void namesStayTextInASpreadsheet() {
        assertThat(LearnCsv.line(Stream.of("=1+2"))).isEqualTo("'=1+2");
        assertThat(LearnCsv.line(Stream.of("a, \"b\""))).isEqualTo("\"a, \"\"b\"\"\"");
    }

    @Test
    void helpsAuthors() throws IOException {
        Answer proof = Answer.to("learn", "--prove", LESSON.toString());
        assertThat(proof.code()).isZero();
        assertThat(proof.out()).contains("ok     trap-another-wall: not solved", "1 of 1 lesson verified");
        String mine = folder.resolve("mine").toString();
        Answer draft = Answer.to("learn", "--draft", LESSON.resolve("start.yaml").toString(), LESSON.resolve("solution.yaml").toString(),
                "-o", mine);
        assertThat(draft.code()).as(draft.err()).isZero();
        assertThat(Answer.to("learn", mine).out()).contains("quorate learn " + mine + " -o mine.yaml");
        Answer unwritten = Answer.to("learn", "--prove", mine);
        assertThat(unwritten.code()).isZero();
        assertThat(unwritten.err()).contains("lesson.yaml:1:9", "Learners would read \"TITLE\"", "WHY IT IS SO");
        assertThat(Path.of(mine, "lesson.yaml")).content().contains("WHAT TO REACH", "runs: {web: any}");
    }
}
