package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Runs a command with `--format json` and reads its output.
public final class JsonAnswers {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private JsonAnswers() {
    }

    public static JsonNode to(String... arguments) {
        return typing("", arguments);
    }

    public static JsonNode typing(String input, String... arguments) {
        return parse(run(input, List.of(), arguments));
    }

    public static Stream<JsonNode> items(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    public static List<String> texts(JsonNode array) {
        return items(array).map(JsonNode::asString).toList();
    }

    static Answer run(String input, List<String> command, String... arguments) {
        return Answer.typing(input,
                Stream.of(command, List.of(arguments), List.of("--format", "json")).flatMap(List::stream).toArray(String[]::new));
    }

    /// Fails without output, so that a refused input cannot pass for one without findings.
    static JsonNode parse(Answer answer) {
        assertThat(answer.out()).as(answer.err()).isNotBlank();
        try {
            return MAPPER.readTree(answer.out());
        } catch (JacksonException malformed) {
            throw new AssertionError(answer.out(), malformed);
        }
    }
}
