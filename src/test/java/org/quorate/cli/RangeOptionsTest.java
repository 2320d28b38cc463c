package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeOptionsTest {

    @TempDir
    private Path folder;
    private Path design;

    @BeforeEach
    void writeDesign() throws IOException {
        design = Files.writeString(folder.resolve("design.yaml"), """
                quorate: 5
                topology:
                  hosts: [{name: h1..h3}, {name: h1..2, id: odd}]
                cluster:
                  name: test
                  nodes: [{node: n1..n5, nodeId: "{n}"}]
                """);
    }

    private Answer run(String command, String options) {
        return Answer.to(Stream.concat(Stream.of(command, design.toString()), Stream.of(options.split(" "))).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            simulate | --fail n1..n2                  | --fail n1,n2
            simulate | --fail n[1,3],host:h1..h2      | --fail n1,n3,h1,h2
            simulate | --then standby:n[1-3/2]        | --then standby:n1,standby:n3
            simulate | --do split:n1..n2/n[3-5]       | --do split:n1+n2/n3+n4+n5
            simulate | --fail h1..2                   | --fail odd
            export   | --format svg --select n[1,3]   | --format svg --select n1,n3
            export   | --format svg --select h1..2,h3 | --format svg --select odd,h3
            """)
    void aRangeMeansItsNamesUnlessItIsAName(String command, String range, String names) {
        Answer answer = run(command, range);

        assertThat(answer.code()).as(answer.err()).isZero();
        assertThat(answer.out()).isEqualTo(run(command, names).out());
    }

    @Test
    void aHugeRangeIsRefusedAtItsLimit() {
        Answer answer = run("simulate", "--fail n1..n999999999");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("1000");
    }

    @Test
    void aRangeExcludesRowsOfASheet() throws IOException {
        Path sheet = Files.writeString(folder.resolve("hosts.csv"), "Host,Rack\nold1,R1\nold2,R1\nnew1,R1\n");

        assertThat(Answer.to("import", sheet.toString(), "-o", "-", "--exclude", "old1..2").out()).contains("new1").doesNotContain("old");
    }

    @Test
    @Tag("wording")
    void aDesignFileSuggestsItsOwnForm() {
        Answer answer = Answer.to("check", "src/test/resources/cases/upstream/bracket-range.yaml");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("oss003..oss005");
    }
}
