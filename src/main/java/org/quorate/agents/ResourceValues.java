package org.quorate.agents;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import org.quorate.model.Numbers;

/// The agent, id and parameters of one resource, which fill the placeholders of statements.
///
/// @param hidden the values of a parameter that is set and has no single known value: an empty one for a secret, and those that
///               depend on a rule. The default of such a parameter does not apply.
record ResourceValues(AgentName agent, String id, Function<String, Optional<String>> parameters,
        Function<String, List<Optional<String>>> hidden) {

    /// `{NAME=DEFAULT|FILTER}`
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w-]+)(?:=([^|{}]*))?(?:\\|(\\w+))?}");
    private static final Pattern URL = Pattern.compile("(?:\\w+://([\\d.]+).*)|([\\d.]+)");
    private static final List<String> FILTERS = List.of("count", "last", "stem", "host", "lower", "server", "port", "number");
    private static final Pattern SAP_INSTANCE = Pattern.compile("[^_]+_[A-Za-z]+(\\d\\d)_.*");

    /// @throws IllegalArgumentException if a placeholder is malformed
    static void validate(String word) {
        if (word.indexOf('{') < 0 && word.indexOf('}') < 0) {
            return;
        }
        PLACEHOLDER.matcher(word).results().filter(found -> found.group(3) != null)
                .forEach(found -> AgentStatement.require(found.group(3), FILTERS));
        if (PLACEHOLDER.matcher(word).replaceAll("").chars().anyMatch(sign -> sign == '{' || sign == '}')) {
            throw new IllegalArgumentException("%s has a malformed placeholder. Use {NAME} or {NAME=DEFAULT}.".formatted(word));
        }
    }

    static Stream<String> parametersIn(String word) {
        return PLACEHOLDER.matcher(word).results().map(found -> found.group(1));
    }

    Optional<String> value(String parameter) {
        return parameters.apply(parameter).filter(value -> !value.isEmpty());
    }

    /// Fills in the placeholders, and computes `A + B` and `A * B`. Empty: a placeholder has no value.
    Optional<String> fill(List<String> words) {
        if (words.size() == 3 && (words.get(1).equals("+") || words.get(1).equals("*"))) {
            return number(words.get(0)).flatMap(left -> number(words.get(2))
                    .map(right -> Long.toString(words.get(1).equals("+") ? left + right : left * right)));
        }
        return fill(String.join(" ", words));
    }

    private Optional<Long> number(String word) {
        return fill(word).flatMap(Numbers::integer).map(Long::valueOf);
    }

    private Optional<String> fill(String text) {
        if (text.indexOf('{') < 0) {
            return Optional.of(text);
        }
        Matcher found = PLACEHOLDER.matcher(text);
        StringBuilder filled = new StringBuilder();
        while (found.find()) {
            String name = found.group(1);
            Optional<String> filter = Optional.ofNullable(found.group(3));
            Optional<String> preset = Optional.ofNullable(found.group(2));
            boolean isNumeric = preset.flatMap(Numbers::integer).isPresent();
            Optional<String> value = name.equals("id") ? Optional.of(id)
                    : value(name).flatMap(given -> filter.isPresent() ? filtered(given, filter.get()) : Optional.of(given))
                            .filter(given -> !isNumeric || Numbers.integer(given).isPresent())
                            .or(() -> preset.filter(_ -> hidden.apply(name).isEmpty()));
            if (value.isEmpty()) {
                return value;
            }
            found.appendReplacement(filled, Matcher.quoteReplacement(value.get()));
        }
        return Optional.of(found.appendTail(filled).toString());
    }

    private static Optional<String> filtered(String value, String filter) {
        List<String> words = value.isBlank() ? List.of() : List.of(value.strip().split("\\s+"));
        return switch (filter) {
            case "count" -> Optional.of(Integer.toString(words.size()));
            case "last" -> words.reversed().stream().findFirst();
            case "lower" -> Optional.of(value.toLowerCase(Locale.ROOT));
            case "server" -> ServerAddress.parse(value).map(ServerAddress::host);
            case "port" -> ServerAddress.parse(value).flatMap(ServerAddress::port);
            case "number" -> Optional.of(SAP_INSTANCE.matcher(value)).filter(Matcher::matches).map(name -> name.group(1));
            case "stem" -> Optional.of(value.replaceFirst("_.*", ""));
            default -> Optional.of(URL.matcher(value)).filter(Matcher::matches).map(url -> url.group(url.group(1) == null ? 2 : 1));
        };
    }
}
