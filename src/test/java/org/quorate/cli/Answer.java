package org.quorate.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.cli.output.Display;
import org.quorate.cli.output.Streams;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// What the command answers about the small inputs in `src/test/resources/cases`, which are named by their file names alone.
public record Answer(int code, String out, String err) {

    private static final Path CASES = Path.of("src/test/resources/cases");

    /// Lets a test match a whole sentence.
    static final Display UNWRAPPED = new Display(Integer.MAX_VALUE, false, false);

    private static final Pattern PLACE = Pattern.compile("^\\S[^:]*:[0-9]+(:[0-9]+)?:");

    /// Where the findings of a rule stand: `shop.yaml:41:7`.
    public List<String> places(String rule) {
        return out.lines().filter(line -> line.contains(" " + rule + ": ")).map(PLACE::matcher).filter(Matcher::find)
                .map(place -> place.group().substring(place.group().lastIndexOf("/") + 1, place.end() - 1)).toList();
    }

    /// Returns the findings of a rule in the output of `check --format json`.
    public List<JsonNode> findings(String rule) throws IOException {
        return new ObjectMapper().readTree(out).get("findings").valueStream()
                .filter(each -> each.get("rule").asString().equals(rule)).toList();
    }

    /// Returns the names of the objects of those findings.
    public List<String> objects(String rule) throws IOException {
        return findings(rule).stream().flatMap(each -> each.get("objects").valueStream()).map(JsonNode::asString).toList();
    }

    /// Returns a field of the first of those findings.
    public String field(String rule, String name) throws IOException {
        return findings(rule).getFirst().get(name).asString();
    }

    public static Answer to(String... arguments) {
        return typing("", arguments);
    }

    /// @param input what is typed
    public static Answer typing(String input, String... arguments) {
        return shown(UNWRAPPED, input, arguments);
    }

    static Answer shown(Display display, String input, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Streams streams = new Streams(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8), false).with(display);
        int code = CommandsTest.commands(streams).run(Arrays.stream(arguments).map(Answer::located).toArray(String[]::new));
        return new Answer(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static String located(String argument) {
        return !argument.contains("/") && Files.exists(CASES.resolve(argument)) ? CASES.resolve(argument).toString() : argument;
    }

    /// The lines of a `simulate` or `check` that begin with a word, without it and without the place before it: `lines("fenced")`.
    public List<String> lines(String word) {
        return out.lines().map(line -> PLACE.matcher(line).replaceFirst("").strip()).filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length()).strip()).toList();
    }
}
