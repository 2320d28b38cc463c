package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.Stated;
import org.quorate.finding.Severity;
import tools.jackson.databind.JsonNode;

/// Reads the JSON of `check`, so that a test depends neither on the wording nor on the terminal layout.
public record CheckAnswer(int code, JsonNode json, String err) {

    /// A finding in the JSON.
    public record Reported(JsonNode json) {

        public String rule() {
            return json.path("rule").asString();
        }

        public String severity() {
            return json.path("severity").asString();
        }

        public List<String> objects() {
            return JsonAnswers.texts(json.path("objects"));
        }

        public int line() {
            return json.path("line").asInt();
        }

        /// Returns the file's name, the line and, in a design, the column: `shop.yaml:41:7`.
        public String place() {
            return json.path("file").asString().replaceFirst(".*/", "") + ":" + line()
                    + (json.hasNonNull("column") ? ":" + json.get("column") : "");
        }

        /// Returns the number that findings with one cause share.
        public int correction() {
            return json.path("correction").asInt();
        }

        public boolean isFixable() {
            return json.path("fixable").asBoolean();
        }

        /// Asserts names and numbers in the message.
        public Reported states(String... values) {
            Stated.assertIn(json.path("message").asString(), values);
            return this;
        }

        /// Asserts names and numbers in the facts that it follows from.
        public Reported cites(String... values) {
            Stated.assertIn(String.join("\n", JsonAnswers.texts(json.path("because"))), values);
            return this;
        }
    }

    /// @param arguments files and options
    public static CheckAnswer to(String... arguments) {
        return of(JsonAnswers.run("", List.of("check"), arguments));
    }

    /// Checks standard input.
    public static CheckAnswer typing(String input, String... arguments) {
        return of(JsonAnswers.run(input, List.of("check", "-"), arguments));
    }

    private static CheckAnswer of(Answer answer) {
        return new CheckAnswer(answer.code(), JsonAnswers.parse(answer), answer.err());
    }

    /// Returns the rule of each finding, whether it is certain or holds only if the cluster has nothing else.
    public List<String> rules() {
        return all().map(Reported::rule).toList();
    }

    /// Returns the rules in one list of the JSON: `findings`, `ifNothingElse`, `accepted` or `unjudged`.
    public List<String> rules(String list) {
        return list(list).map(Reported::rule).toList();
    }

    public List<Reported> of(String rule) {
        return all().filter(finding -> finding.rule().equals(rule)).toList();
    }

    /// Asserts that the rule has one finding, and returns it.
    public Reported only(String rule) {
        assertThat(rules()).containsOnlyOnce(rule);
        return of(rule).getFirst();
    }

    /// Returns the rule and objects of each certain finding with that severity: `FEN-13 f1`.
    public List<String> with(Severity severity) {
        return list("findings").filter(finding -> finding.severity().equals(severity.word()))
                .map(finding -> (finding.rule() + " " + String.join(" ", finding.objects())).strip()).toList();
    }

    public List<String> errors() {
        return with(Severity.ERROR);
    }

    public List<String> warnings() {
        return with(Severity.WARNING);
    }

    public List<String> places(String rule) {
        return of(rule).stream().map(Reported::place).toList();
    }

    private Stream<Reported> all() {
        return Stream.concat(list("findings"), list("ifNothingElse"));
    }

    private Stream<Reported> list(String name) {
        return JsonAnswers.items(json.path(name)).map(Reported::new);
    }
}
