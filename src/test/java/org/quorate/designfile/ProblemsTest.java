package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// Everything that is wrong is said at once, with its line and column.
class ProblemsTest {

    @Test
    void are_all_reported_at_once_in_the_order_of_the_file() {
        assertThat(problems("""
                quorate: 1
                desing: {title: x}
                topology:
                  sites:
                    - {name: berlin}
                    - {name: berlin}
                    - {name: "hö"}
                  racks:
                    - {name: rack1, site: berln}
                    - {name: rack2, site: rack1}
                  hosts:
                    - name: alpha
                      plase: rack1
                      cores: many
                      id: "-x"
                    - cores: 3
                    - beta
                  networks: {name: a}
                  networks: []
                cluster:
                  name:
                  resources:
                    - {primitive: p, agent: IPaddr2, parameters: {a: {secrt: x}, b: [1], c: }}
                    - {group: g, clone: c}
                    - {members: [a]}
                  constraints:
                    - {location: l, resource: r, node: n}
                    - {location: l2, resource: r, rules: [], score: 3}
                diagram:
                  "a b": {at: [1, 2]}
                  zeta: {at: [1]}
                """)).containsExactly(
                "Line 2, column 1: desing is not a valid key for a design. Did you mean design?",
                "Line 6, column 7: The site on line 5 has the same name. Use a different name.",
                "Line 7, column 7: id is missing, and the name \"hö\" is not a valid ID. Add an id.",
                "Line 9, column 27: site refers to berln, but no site has that name. Did you mean berlin?",
                "Line 10, column 27: site refers to rack1, which is a rack; expected a site.",
                "Line 13, column 7: plase is not a valid key for the host alpha. Did you mean place?",
                "Line 14, column 14: cores is \"many\"; expected a whole number.",
                "Line 15, column 11: id is \"-x\"; expected an id (letters, digits, '.', '_' and '-', at most 200, a letter or digit first).",
                "Line 16, column 7: name is missing in the host.",
                "Line 17, column 7: An item of hosts is \"beta\"; expected a mapping.",
                "Line 18, column 13: networks is a mapping; expected a list.",
                "Line 19, column 3: networks appears twice. The first occurrence is on line 18.",
                "Line 21, column 8: name is empty; expected text.",
                "Line 23, column 29: The agent name must include its class. Did you mean ocf:heartbeat:IPaddr2?",
                "Line 23, column 54: a has none of the keys secret, sameAs. Did you mean secret?",
                "Line 23, column 69: b is a list; expected text.",
                "Line 23, column 76: c is empty; expected text (\"\" for an empty value).",
                "Line 24, column 7: An item of resources has more than one of the keys group, clone.",
                "Line 25, column 7: An item of resources has none of the keys primitive, group, clone, bundle, template, unmodelled.",
                "Line 27, column 7: score is missing in the location constraint l.",
                "Line 28, column 46: score is not a valid key for the location constraint l2.",
                "Line 30, column 3: \"a b\" cannot be a key of diagram.",
                "Line 31, column 14: at is a list; expected a list of two numbers.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', ignoreLeadingAndTrailingWhitespace = true, value = {
        "''                                      | The file is empty.",
        "just text                               | Line 1, column 1: This file is not a Quorate design. A design begins with the line 'quorate: 9'.",
        "<cib/>                                  | Line 1, column 1: This file is not a Quorate design. A design begins with the line 'quorate: 9'.",
        "- a                                     | Line 1, column 1: This file is not a Quorate design. A design begins with the line 'quorate: 9'.",
        "quorate: 10                             | Line 1, column 10: The file was created by a newer Quorate (format version 10; this release reads up to 9). Upgrade Quorate.",
        "quorate: -1                             | Line 1, column 10: The key quorate specifies the file format version. Expected a number up to 9.",
        "quorate: 1;design: a: b                 | Line 2, column 10: A key is not allowed here. If a value contains \": \", put it in quotes.",
        "quorate: 1;\tdesign: a                  | Line 2, column 1: YAML does not allow tabs for indentation. Use spaces.",
        "quorate: 1;design: {title: \"a          | Line 2, column 17: This quote is not closed on the same line. Add the closing quote.",
        "quorate: 1;design: {title: a            | Line 3, column 1: A closing bracket or a comma is missing before this position.",
        "quorate: 1;design:;   a: 1;  b: 2       | Line 4, column 3: The indentation does not match the lines above, or list items and keys are mixed.",
        "quorate: 1;---;quorate: 1               | Line 2, column 1: A second YAML document starts here. A design file must have only one.",
        "quorate: 1;design: &a {}                | Line 2, column 9: YAML anchors are not supported. Remove &a.",
        "quorate: 1;design: !x {}                | Line 2, column 9: YAML tags are not supported. Remove !x.",
        "quorate: 1;? [a, b];: 1                 | Line 2, column 3: A key must be text, not a list or mapping.",
        "quorate: 1;design: {title: \u0001}      | Line 2, column 17: The character U+0001 is not allowed in YAML. Write it as \\u0001 in double quotes.",
    })
    void of_the_text_itself_are_said_in_plain_words(String text, String problem) {
        assertThat(problems(text.replace(";", "\n").replace("\\t", "\t").replace("\\u0001", "\u0001") + "\n")).contains(problem);
    }

    @Test
    void are_not_laid_on_a_quote_that_opens_nothing() {
        assertThat(problems("""
                quorate: 1
                design:
                  title: "a: #b \\""
                  author: 19" rack # a "
                  notes: 'say "'
                 <<<<<<< HEAD
                """)).isNotEmpty().noneMatch(problem -> problem.contains("A text in quotes"));
    }

    @Test
    void of_a_bomb_cost_nothing() {
        String bomb = "quorate: 1\na: &a [x, x]\n" + "b: [*a, *a]\n".repeat(50);
        assertThat(problems(bomb)).hasSize(101).startsWith("Line 2, column 4: YAML anchors are not supported. Remove &a.")
                .endsWith("There are more messages. Only the first 100 are listed.");
        assertThat(problems("quorate: 1\ndesign: " + "[".repeat(200_000)))
                .containsExactly("Line 2, column 649: Lists and mappings are nested deeper than the limit of 640 levels.");
        assertThat(problems("quorate: 1\ntopology: [" + "a,".repeat(2_000_001)))
                .containsExactly("Line 2, column 4000002: The file exceeds the limit of 2 million values.");
    }

    @Test
    void show_what_stands_in_the_file_without_harm() {
        assertThat(problems("quorate: 1\n\"\\e[31m" + "x".repeat(100) + "\": 1\n"))
                .containsExactly("Line 2, column 1: ?[31m" + "x".repeat(35) + "... is not a valid key for a design.");
    }

    @Test
    void make_the_file_unusable() {
        UnusableFileException unusable = catchThrowableOfType(UnusableFileException.class, () -> DesignText.parse("a.yaml", "quorate: 10"));
        assertThat(unusable.file()).isEqualTo("a.yaml");
        assertThat(unusable.problems()).extracting(FileProblem::severity).containsOnly(Severity.ERROR);
    }

    private static List<String> problems(String text) {
        return catchThrowableOfType(UnusableFileException.class, () -> DesignText.parse("test.yaml", text))
                .problems().stream().map(FileProblem::toString).toList();
    }

    @Test
    void aMissingBlankIsSaidAndNoOtherKey() {
        assertThat(problems("quorate: 2\ncluster: {resources: [{primitive:ip, agent: a}]}\n").getFirst())
                .contains("primitive has no space after its colon.");
    }

    @Test
    void aMissingColonIsSaidWhereItIsMissing() {
        UnusableFileException refused = catchThrowableOfType(UnusableFileException.class,
                () -> DesignText.parse("x.yaml", "quorate: 2\ncluster\n  name: c\n"));
        assertThat(refused.problems().getFirst().line()).isEqualTo(2);
    }

    @Test
    void name_what_came_along_from_a_web_page() {
        assertThat(DesignText.draft("quorate:\u00A02\ntopology: {}\n").problems().toString()).contains("Line 1 has a no-break space");
        assertThat(DesignText.draft("```yaml\nquorate: 2\n```\n").problems().toString()).contains("is Markdown");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            parameters: {options: noatime,nodiratime} | nodiratime is read as a key, because a comma inside braces ends a value.
            parameters: {options: rw,uid=5}           | uid=5 is read as a key, because a comma inside braces ends a value.
            description: web, mail                    | mail is read as a key, because a comma inside braces ends a value.
            parameters: {ip=10.0.0.90}                | ip is followed by = instead of a colon. Write 'ip: VALUE'.
            parameters: {a: b, ip=fd00::1 }           | ip is followed by = instead of a colon. Write 'ip: VALUE'.
            parameters: {cidr_netmask:24}             | cidr_netmask has no space after its colon. Write 'cidr_netmask: VALUE'.
            parameters: {cidr_netmask:\u00A024}       | Line 3 has a no-break space (U+00A0).
            parameters: {a: b, c:}                    | c is empty; expected text
            parameters: {a: b, c: ~}                  | c is empty; expected text
            """)
    void name_the_slip_inside_braces(String entries, String cause) {
        String text = "quorate: 4\ncluster:\n  resources: [{primitive: p, agent: ocf:heartbeat:Dummy, " + entries + "}]\n";
        assertThat(DesignText.draft(text).problems()).extracting(FileProblem::message).singleElement().asString().startsWith(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name = x/nodes: [{node: a}]  | name is followed by = instead of a colon.
            nodes: [{node: a}]/name = x  | name is followed by = instead of a colon.
            name:x/nodes: [{node: a}]    | name has no space after its colon.
            """)
    void name_the_slip_in_a_block_once(String lines, String cause) {
        String text = "quorate: 4\ncluster:\n  " + lines.replace("/", "\n  ") + "\n";
        assertThat(DesignText.draft(text).problems()).extracting(FileProblem::message).singleElement().asString().startsWith(cause);
    }

    @Test
    void a_no_break_space_after_a_value_counts_only_in_quotes() throws UnusableFileException {
        String text = """
                quorate: 9%1$s
                design: {title: "Shop\u00A0"}
                cluster:
                  resources:
                    - primitive: ip
                      agent: ocf:heartbeat:IPaddr2%1$s
                      parameters: {ip: 10.0.0.9%1$s}
                """;
        Design pasted = DesignText.parse("x.yaml", text.formatted("\u00A0")).design();

        assertThat(pasted).isEqualTo(DesignText.parse("x.yaml", text.formatted("")).design());
        assertThat(pasted.info().title()).isEqualTo("Shop\u00A0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\n\ndesign:\n  title: Shop\n", "\n# the shop\n\ndesign: {title: Shop}\n"})
    void name_only_the_no_break_space_whatever_follows(String rest) {
        assertThat(DesignText.draft("quorate:\u00A04" + rest).problems()).extracting(FileProblem::line, FileProblem::message)
                .containsExactly(tuple(1, "Line 1 has a no-break space (U+00A0). Replace it with a normal space."));
    }
}
