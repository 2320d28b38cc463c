package org.quorate.blueprint;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;

/// Replaces each `$(...)` in one scalar. The result is never scanned again, so a user's value stays text.
///
/// @param names looks up a parameter, value or loop variable
record Expressions(Scalar source, Function<String, Node> names, SourceLines lines) {

    private static final int LONGEST = 100_000;
    private static final int DEEPEST = 8;

    /// A scalar that is a single expression can become a list or a mapping.
    Node value() {
        String text = source.text();
        Node value = text.startsWith("$(") && end(text, 0) == text.length() - 1 ? sum(filled(text.substring(2, text.length() - 1)))
                : Scalar.text(filled(text));
        return value instanceof Scalar scalar ? new Scalar(source.place(), scalar.text(), false) : value;
    }

    String filled(String text) {
        StringBuilder result = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            if (text.startsWith("$$(", at)) {
                result.append("$(");
                at += 3;
            } else if (text.startsWith("$(", at)) {
                int end = end(text, at);
                result.append(text(sum(filled(text.substring(at + 2, end)))));
                at = end + 1;
            } else {
                result.append(text.charAt(at++));
            }
            if (result.length() > LONGEST) {
                throw lines.error(source, "This text exceeds the limit of " + LONGEST + " characters.");
            }
        }
        return result.toString();
    }

    /// Joins the items of a list with commas. A mapping is represented by its `name`.
    static String text(Node node) {
        return switch (node) {
            case Scalar scalar -> scalar.text();
            case Sequence list -> list.items().stream().map(Expressions::text).collect(Collectors.joining(", "));
            case Mapping mapping -> mapping.value("name").map(Expressions::text).orElse("");
        };
    }

    private int end(String text, int start) {
        int depth = 0;
        for (int at = start + 1; at < text.length() && depth <= DEEPEST; at++) {
            if (text.charAt(at) == '(') {
                depth++;
            } else if (text.charAt(at) == ')' && --depth == 0) {
                return at;
            }
        }
        throw lines.error(source,
                "An expression is not closed, or is nested more than %d deep. Add ')', or write $$( for a literal $(.".formatted(DEEPEST));
    }

    private Node sum(String expression) {
        List<String> terms = Stream.of(expression.split("\\+", -1)).map(String::strip).toList();
        Node first = path(terms.getFirst());
        if (terms.size() == 1) {
            return first;
        }
        long rest = terms.stream().skip(1).map(this::path).mapToLong(this::number).sum();
        return Scalar.text(
                Subnet.parseV4(text(first))
                        .map(subnet -> subnet.host(rest).map(IpAddress::toString).orElseThrow(() -> new BlueprintException(terms.getFirst(),
                                "The subnet %s has no host number %d. Enter a larger subnet.".formatted(text(first), rest))))
                        .orElseGet(() -> Long.toString(number(first) + rest)));
    }

    private long number(Node node) {
        if (!isNumber(text(node))) {
            throw lines.error(source, "\"%s\" cannot be added; expected a whole number.".formatted(text(node)));
        }
        return Long.parseLong(text(node));
    }

    private static boolean isNumber(String text) {
        return text.matches("-?\\d{1,9}");
    }

    private Node path(String path) {
        List<String> steps = List.of(path.split("\\.", -1));
        Node value = isNumber(steps.getFirst()) ? Scalar.text(steps.getFirst()) : names.apply(steps.getFirst());
        for (String step : steps.subList(1, steps.size())) {
            value = step(value, step).orElseThrow(() -> lines.error(source, ("$(%s) has no part '%s'. Use a key of a mapping; "
                    + "a position, count, rest or pairs of a list; lower of a text; or prefix of a subnet.").formatted(path, step)));
        }
        return value;
    }

    private static Optional<Node> step(Node value, String step) {
        return switch (value) {
            case Mapping mapping -> mapping.value(step);
            case Sequence list -> step(list.items(), step);
            case Scalar scalar when step.equals("lower") -> Optional.of(Scalar.text(scalar.text().toLowerCase(Locale.ROOT)));
            case Scalar scalar ->
                    Subnet.parseV4(scalar.text()).filter(_ -> step.equals("prefix")).map(subnet -> Scalar.bare(subnet.prefix()));
        };
    }

    /// Positions start at 1 and wrap around.
    private static Optional<Node> step(List<Node> items, String step) {
        return switch (step) {
            case "count" -> Optional.of(Scalar.bare(items.size()));
            case "rest" -> Optional.of(Sequence.of(items.stream().skip(1).toList(), Style.FLOW));
            case "pairs" -> Optional.of(Sequence
                    .of(items.stream().gather(Gatherers.windowFixed(2)).map(pair -> Sequence.of(pair, Style.FLOW)).toList(), Style.FLOW));
            default -> isNumber(step) && !items.isEmpty() ? Optional.of(items.get(Math.floorMod(Integer.parseInt(step) - 1, items.size())))
                    : Optional.empty();
        };
    }
}
