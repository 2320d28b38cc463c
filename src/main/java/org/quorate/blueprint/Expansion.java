package org.quorate.blueprint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.finding.Similar;
import org.quorate.model.DistributionDefaults;

/// Expands the loops, conditions and expressions of blueprint trees for one set of entered values. Values are computed on demand.
final class Expansion {

    private static final Pattern LOOP = Pattern.compile("([\\w-]+) in (.+)");
    private static final int MOST_NODES = 500_000;
    private static final int LONGEST_CHAIN = 32;
    private static final String DEFAULT_DISTRIBUTION = "default-distribution";
    private static final Set<String> DISTRIBUTION_VALUES = Set.copyOf(DistributionDefaults.UNSPECIFIED.definitions().keySet());

    private final SourceLines lines;
    private final Map<String, String> entered;
    private final Map<String, Parameter> parameters = new HashMap<>();
    private final Map<String, Node> definitions = new TreeMap<>();
    private final Map<String, Node> known = new HashMap<>();
    private final Set<String> computing = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private int created;

    Expansion(SourceLines lines, Map<String, String> entered) {
        this.lines = lines;
        this.entered = entered;
        for (Blueprint part : lines.parts()) {
            for (Parameter parameter : part.content().parameters()) {
                parameters.put(parameter.name(), parameter);
                definitions.put(parameter.name(), lines.marked(part, parameter.byDefault()));
            }
            part.content().values().forEach((name, value) -> definitions.put(name, lines.marked(part, value)));
        }
    }

    Node value(String name) {
        return value(name, Scalar.text(name));
    }

    /// Returns the slips in the parts that have been expanded, each with its file.
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    List<String> items(String name) {
        return spliced(value(name)).stream().map(Expressions::text).toList();
    }

    /// Expands one key of each file, the workload's last.
    List<Node> all(Function<Blueprint.Content, Stream<Node>> key) {
        return lines.parts().stream().flatMap(part -> key.apply(part.content()).map(tree -> lines.marked(part, tree)))
                .flatMap(tree -> many(tree, Map.of()).stream()).flatMap(tree -> spliced(tree).stream()).toList();
    }

    private Node value(String name, Scalar usedAt) {
        Node value = known.get(name);
        if (value == null) {
            value = entered.containsKey(name) ? Scalar.text(entered.get(name)) : computed(name, usedAt);
            Parameter parameter = parameters.get(name);
            value = parameter == null ? value : parameter.read(Expressions.text(value));
            known.put(name, value);
        }
        return value;
    }

    private Node computed(String name, Scalar usedAt) {
        Node definition = Optional.ofNullable(definitions.get(name)).or(() -> bundledValue(name)).or(() -> distributionValue(name, usedAt))
                .orElseThrow(() -> undefined(name, usedAt));
        if (computing.size() > LONGEST_CHAIN || !computing.add(name)) {
            throw lines.error(usedAt, "%s depends on itself, or on a chain of more than %d values: %s. Remove a reference."
                    .formatted(name, LONGEST_CHAIN, String.join(", ", computing)));
        }
        try {
            return one(definition, Map.of()).orElse(Scalar.text(""));
        } finally {
            computing.remove(name);
        }
    }

    /// A team's copy of a bundled file lacks the values that later releases have added.
    private Optional<Node> bundledValue(String name) {
        for (Blueprint part : lines.parts().reversed()) {
            Node value = part.bundledValues().get(name);
            if (value != null) {
                warnings.add("%s: %s is not defined, so the value of the bundled %s.yaml is used. Add it to the values."
                        .formatted(part.file(), name, part.name()));
                return Optional.of(lines.marked(part, value));
            }
        }
        return Optional.empty();
    }

    /// Returns a value of `distribution-defaults.txt`. Errors in it are reported where it is used.
    private Optional<Node> distributionValue(String name, Scalar usedAt) {
        Optional<String> text = Optional.empty();
        if (name.equals(DEFAULT_DISTRIBUTION)) {
            // A distribution would replace the versions that a file specifies.
            text = Optional.of(lines.parts().stream().anyMatch(Blueprint::statesSoftware) ? "" : DistributionDefaults.defaultId());
        } else if (DISTRIBUTION_VALUES.contains(name)) {
            String distribution = Expressions.text(value(Distributions.PARAMETER, usedAt));
            text = Optional.ofNullable(Distributions.defaults(distribution).definitions().get(name));
        }
        return text.map(found -> new Scalar(usedAt.place(), found, false));
    }

    private BlueprintException undefined(String name, Scalar usedAt) {
        Set<String> names = new TreeSet<>(definitions.keySet());
        names.addAll(DISTRIBUTION_VALUES);
        return lines.error(usedAt, "%s is not defined. Add it to the parameters or values.%s".formatted(name, Similar.hint(name, names)));
    }

    private Expressions expressions(Scalar source, Map<String, Node> variables) {
        return new Expressions(source,
                name -> counted(Optional.ofNullable(variables.get(name)).orElseGet(() -> value(name, source)), source), lines);
    }

    /// Returns nothing for a false condition or an empty expression.
    private Optional<Node> one(Node node, Map<String, Node> variables) {
        count(node);
        return switch (node) {
            case Scalar scalar when !scalar.text().contains("$(") -> Optional.of(scalar);
            case Scalar scalar -> Optional.of(expressions(scalar, variables).value())
                    .filter(value -> !(value instanceof Scalar text && text.text().isEmpty()));
            case Sequence list -> Optional.of(new Sequence(list.place(),
                    list.items().stream().flatMap(item -> many(item, variables).stream()).toList(), list.style()));
            case Mapping mapping when mapping.value("for").isPresent() -> Optional.of(repeated(mapping, variables));
            case Mapping mapping -> chosen(mapping, variables);
        };
    }

    /// In a list, the results of a loop or condition take its place.
    private List<Node> many(Node node, Map<String, Node> variables) {
        boolean directed = node instanceof Mapping;
        return one(node, variables).map(result -> directed ? spliced(result) : List.of(result)).orElse(List.of());
    }

    private Node repeated(Mapping mapping, Map<String, Node> variables) {
        Scalar head = directive(mapping, "for").orElseThrow();
        Matcher loop = LOOP.matcher(head.text());
        if (!loop.matches() || !(expressions(new Scalar(head.place(), loop.group(2), false), variables).value() instanceof Sequence list)) {
            throw lines.error(head, "for is \"%s\"; expected a variable and a list, such as: node in $(nodes)".formatted(head.text()));
        }
        List<Node> results = new ArrayList<>();
        for (int i = 0; i < list.items().size(); i++) {
            Map<String, Node> inner = new HashMap<>(variables);
            inner.put(loop.group(1), list.items().get(i));
            inner.put("#" + loop.group(1), Scalar.bare(i + 1));
            chosen(mapping, inner).map(Expansion::spliced).ifPresent(results::addAll);
        }
        return directive(mapping, "join").<Node>map(separator -> new Scalar(mapping.place(),
                results.stream().map(Expressions::text).collect(Collectors.joining(separator.text())), false))
                .orElseGet(() -> new Sequence(mapping.place(), results, Style.BLOCK));
    }

    private Optional<Node> chosen(Mapping mapping, Map<String, Node> variables) {
        List<Entry> content = mapping.entries().stream().filter(entry -> !isDirective(entry, mapping)).toList();
        if (mapping.value("do").isPresent() && !content.isEmpty()) {
            throw lines.error(content.getFirst().key(), content.getFirst().name() + " cannot be used beside do. Move it into do.");
        }
        if (!directive(mapping, "if").map(test -> holds(test, variables)).orElse(true)
                || directive(mapping, "unless").map(test -> holds(test, variables)).orElse(false)) {
            return mapping.value("else").flatMap(other -> one(other, variables));
        }
        if (mapping.value("do").isPresent()) {
            return one(mapping.value("do").orElseThrow(), variables);
        }
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (Entry entry : content) {
            Scalar key = new Scalar(entry.key().place(), expressions(entry.key(), variables).filled(entry.name()), false);
            one(entry.value(), variables).ifPresent(value -> entries.put(key.text(), new Entry(key, value)));
        }
        return Optional.of(mapping.withEntries(List.copyOf(entries.values())));
    }

    /// Outside a loop, `join` is an ordinary key: Corosync has such an option.
    private static boolean isDirective(Entry entry, Mapping mapping) {
        return switch (entry.name()) {
            case "for", "if", "unless", "do" -> true;
            case "join" -> mapping.value("for").isPresent();
            case "else" -> mapping.value("if").or(() -> mapping.value("unless")).isPresent();
            default -> false;
        };
    }

    private boolean holds(Scalar test, Map<String, Node> variables) {
        return new Condition(expressions(test, variables),
                name -> Optional.ofNullable(parameters.get(name)).filter(_ -> !variables.containsKey(name)), warnings::add).holds();
    }

    private Optional<Scalar> directive(Mapping mapping, String key) {
        return mapping.value(key).map(value -> {
            if (value instanceof Scalar text) {
                return text;
            }
            throw lines.error(value, key + " is a list or mapping; expected text.");
        });
    }

    private static List<Node> spliced(Node node) {
        return node instanceof Sequence list ? list.items() : List.of(node);
    }

    /// Each use of a value counts with its whole size, since values can contain each other.
    private Node counted(Node value, Node usedAt) {
        switch (value) {
            case Scalar scalar -> created += scalar.text().length() / 100;
            case Sequence list -> list.items().forEach(item -> counted(item, usedAt));
            case Mapping mapping -> mapping.entries().forEach(entry -> counted(entry.value(), usedAt));
        }
        count(usedAt);
        return value;
    }

    private void count(Node at) {
        if (++created > MOST_NODES) {
            throw lines.error(at, "The blueprint expands to more than " + MOST_NODES + " values. Use shorter lists or fewer nested loops.");
        }
    }
}
