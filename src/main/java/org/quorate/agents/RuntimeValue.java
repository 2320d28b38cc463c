package org.quorate.agents;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.CibBoolean;
import org.quorate.model.Nv;
import org.quorate.model.Value;
import org.quorate.text.DataFile;

/// A value or constraint that one resource writes into the configuration of a running cluster. `agents/runtime-values.txt` lists them.
///
/// @param preset    the only valid initial value
/// @param outermost the outermost parent of the resource, or else the resource itself
/// @param isNamedState whether it is an attribute or property that is named after the resource or one of its parameters
public record RuntimeValue(Place place, Pattern name, Kind kind, Optional<String> preset, String resource, String outermost,
        String agent, boolean isNamedState) {

    /// The part of the configuration that holds the value.
    public enum Place {
        RESOURCE_UTILIZATION, NODE_UTILIZATION, NODE_ATTRIBUTE, PROPERTY, LOCATION
    }

    /// The header of the table explains these.
    public enum Kind {
        STATE, REPLICATION, INITIAL, MANUAL
    }

    private record Row(String agent, Place place, String name, Kind kind, Optional<String> preset, String toggle) {

        static Row parse(String line) {
            String[] words = line.split(" +", -1);
            List<String> kind = List.of(words[3].split("=", 2));
            return new Row(words[0], Place.valueOf(constant(words[1])), words[2], Kind.valueOf(constant(kind.getFirst())),
                    kind.stream().skip(1).findFirst(), words[4]);
        }

        private static String constant(String word) {
            return word.toUpperCase(Locale.ROOT).replace('-', '_');
        }

        boolean isEnabled(Function<String, Optional<String>> parameters) {
            int sign = toggle.indexOf('=');
            return sign < 0 || CibBoolean.isTrue(parameters.apply(toggle.substring(0, sign)).orElse(toggle.substring(sign + 1)));
        }

        Pattern pattern(Function<String, String> variables) {
            return Pattern.compile(Stream.of(name.split("\\*", -1))
                    .map(part -> VARIABLE.matcher(part).replaceAll(found -> Matcher.quoteReplacement(variables.apply(found.group(1)))))
                    .map(Pattern::quote).collect(Collectors.joining(".*")), Pattern.CASE_INSENSITIVE);
        }
    }

    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final List<Row> ROWS = DataFile.lines(RuntimeValue.class, "/agents/runtime-values.txt").map(Row::parse).toList();

    /// The values that one resource writes.
    ///
    /// @param agent the type, without standard and provider
    static List<RuntimeValue> of(String agent, String resource, String outermost, Function<String, Optional<String>> parameters) {
        Function<String, String> variables = name -> switch (name) {
            case "id" -> resource;
            case "clone" -> outermost;
            default -> parameters.apply(name).orElse("");
        };
        return ROWS.stream().filter(row -> row.agent().equals(agent) && row.isEnabled(parameters))
                .map(row -> new RuntimeValue(row.place(), row.pattern(variables), row.kind(), row.preset(), resource, outermost, agent,
                        row.place() != Place.LOCATION && row.name().contains("{")))
                .toList();
    }

    /// Whether an agent writes a node attribute with this fixed name into the configuration instead of the status.
    public static boolean isPermanentAttribute(String name) {
        return ROWS.stream().anyMatch(row -> row.place() == Place.NODE_ATTRIBUTE && row.name().equals(name));
    }

    boolean matches(String other) {
        return name.matcher(other).matches();
    }

    /// Whether the agent measures the value, and therefore restores it by itself.
    boolean isMeasured() {
        return place == Place.RESOURCE_UTILIZATION || place == Place.NODE_UTILIZATION;
    }

    /// Returns the pair that a new cluster starts with, if any.
    Optional<Nv> initial(Nv pair) {
        return kind != Kind.INITIAL ? Optional.empty()
                : Optional.of(preset.map(text -> new Nv(pair.name(), Value.of(text), pair.id())).orElse(pair));
    }
}
