package org.quorate.agents;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Reads the metadata that come with the program.
final class MetadataJson {

    private static final JsonFactory JSON = new JsonFactory();

    private MetadataJson() {
    }

    /// Whether it is there is for the caller to ask.
    ///
    /// @return strings, lists, and maps in the order of the file; empty: there is no such file
    static Optional<Object> read(String resource) {
        try (InputStream in = MetadataJson.class.getResourceAsStream(resource)) {
            if (in == null) {
                return Optional.empty();
            }
            try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), in)) {
                parser.nextToken();
                return Optional.of(value(parser));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Reads the value that begins at the current token.
    private static Object value(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    parser.nextToken();
                    map.put(name, value(parser));
                }
                yield map;
            }
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(parser));
                }
                yield list;
            }
            default -> parser.getString();
        };
    }

    /// @param product whose versions are meant, as in [Releases]
    static List<Parameter> parameters(@Nullable Object list, String product) {
        return objects(list).stream().map(map -> parameter(map, product)).toList();
    }

    static List<AgentAction> actions(@Nullable Object list) {
        return objects(list).stream().map(map -> new AgentAction(text(map, "name").orElseThrow(), text(map, "interval"), text(map, "timeout"),
                text(map, "role"), text(map, "depth"))).toList();
    }

    static List<String> texts(@Nullable Object list) {
        return list instanceof List<?> items ? items.stream().map(String::valueOf).toList() : List.of();
    }

    private static Parameter parameter(Map<?, ?> map, String product) {
        return new Parameter(text(map, "name").orElseThrow(), ParameterType.of(text(map, "type").orElse("")), texts(map.get("choices")),
                text(map, "default"), map.containsKey("required"), map.containsKey("unique"), map.containsKey("reloadable"),
                map.containsKey("deprecated"), text(map, "obsoletes"),
                new Releases(product, text(map, "since"), text(map, "optional"), text(map, "removed")), text(map, "text").orElse(""));
    }

    private static List<Map<?, ?>> objects(@Nullable Object list) {
        List<Map<?, ?>> maps = new ArrayList<>();
        if (list instanceof List<?> items) {
            items.forEach(item -> maps.add((Map<?, ?>) item));
        }
        return maps;
    }

    private static Optional<String> text(Map<?, ?> map, String name) {
        return Optional.ofNullable(map.get(name)).map(String::valueOf);
    }
}
