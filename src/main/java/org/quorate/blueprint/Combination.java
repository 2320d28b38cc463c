package org.quorate.blueprint;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.form.ItemLimit;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.Problems;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.OutsideTask;
import org.quorate.model.Resource;

/// A workload on a platform. Methods that take values throw [BlueprintException] if the values or the files are unusable.
///
/// @param parts all files, from the most general to the workload; a later one takes precedence
public record Combination(Blueprint workload, Blueprint platform, List<Blueprint> parts) {

    /// The design file format in which blueprints are written.
    private static final int FORMAT = 4;
    /// Each result is checked at once, and the dialog also draws and simulates it.
    private static final ItemLimit RESOURCES = limit("resources"::equals, 3000, "resources");
    private static final ItemLimit OBJECTS = limit(_ -> true, 8000, "objects");
    private static final List<ItemLimit> LIMITS = List.of(RESOURCES, OBJECTS);

    /// @param adding whether the workload is added to an existing design
    public List<Parameter> parameters(boolean adding) {
        Map<String, Parameter> byName = new LinkedHashMap<>();
        parts.forEach(part -> part.content().parameters().forEach(parameter -> byName.put(parameter.name(), parameter)));
        return byName.values().stream().filter(parameter -> !(adding && parameter.onlyNew())).toList();
    }

    public List<String> sources() {
        return parts.reversed().stream().flatMap(part -> part.content().sources().stream()).distinct().toList();
    }

    /// Returns the entered value or the default of each parameter, except for defaults that cannot be computed.
    public Map<String, String> values(Map<String, String> entered, Optional<ExistingCluster> existing) {
        Map<String, String> values = new HashMap<>(existing.map(cluster -> cluster.completed(this, entered)).orElse(entered));
        Expansion expansion = expansion(values, existing.isPresent());
        for (Parameter parameter : parameters(existing.isPresent())) {
            try {
                values.putIfAbsent(parameter.name(), Expressions.text(expansion.value(parameter.name())));
            } catch (BlueprintException _) {
                // Creating the design reports the cause.
            }
        }
        return values;
    }

    /// Returns the parameters that still have a placeholder.
    public List<Parameter> examples(Map<String, String> entered, boolean adding) {
        return parameters(adding).stream().filter(parameter -> parameter.example() && !entered.containsKey(parameter.name())).toList();
    }

    public Addition create(Map<String, String> entered) {
        Expansion expansion = expansion(entered, false);
        validate(entered, expansion, false);
        Design design = design(expansion, entered, false);
        String distribution = entered.getOrDefault(Distributions.PARAMETER, Expressions.text(expansion.value(Distributions.PARAMETER)));
        String notes =
                Stream.concat(design.info().notes().lines(), sources().stream().map("Source: "::concat)).collect(Collectors.joining("\n"));
        Design described = design.withInfo(Components.with(design.info(), "notes", notes));
        // A blueprint states its own parameters and tasks, with the distribution's values where it wants them.
        Design stated = Distributions.defaults(distribution).distribution().map(chosen -> chosen.applyTo(described)).orElse(described);
        return new Addition(stated, List.of(), expansion.warnings());
    }

    public Addition addTo(ExistingCluster existing, Map<String, String> entered) {
        Map<String, String> values = existing.completed(this, entered);
        existing.requireNodes(this, values);
        Expansion expansion = expansion(values, true);
        validate(entered, expansion, true);
        Design expanded = design(expansion, entered, true);
        return new WorkloadMerge(existing).of(expanded, workload, expansion.warnings());
    }

    private Expansion expansion(Map<String, String> entered, boolean adding) {
        Map<String, String> all = new HashMap<>(entered);
        all.putAll(Map.of("platform", platform.name(), "title", workload.title(), "adding", Boolean.toString(adding)));
        return new Expansion(new SourceLines(parts), all);
    }

    private void validate(Map<String, String> entered, Expansion expansion, boolean adding) {
        List<String> names = parameters(adding).stream().map(Parameter::name).toList();
        entered.keySet().stream().filter(name -> !names.contains(name)).sorted().findFirst().ifPresent(name -> {
            throw new BlueprintException(name, "%s on %s has no parameter '%s'%s. Use one of: platform, %s.".formatted(workload.name(),
                    platform.name(), name, adding ? " for an existing design" : "", String.join(", ", names)));
        });
        Set<String> nodes = new HashSet<>();
        for (Parameter parameter : parameters(adding)) {
            List<String> items = expansion.items(parameter.name());
            String text = String.join(", ", items);
            parameter.per().map(expansion::items).ifPresent(other -> parameter.require(items.size() == other.size(), text,
                    "one name for each of " + String.join(", ", other)));
            if (parameter.type().namesNodes()) {
                parameter.require(Collections.disjoint(nodes, items), text, "names that no other list of nodes contains");
                nodes.addAll(items);
            }
        }
    }

    private Design design(Expansion expansion, Map<String, String> entered, boolean adding) {
        SourceLines lines = new SourceLines(parts);
        Node tree = mapping("quorate", Scalar.bare(FORMAT));
        for (Node part : expansion.all(file -> Stream.concat(file.newCluster().filter(_ -> !adding).stream(), file.design().stream()))) {
            tree = merged(tree, part, lines);
        }
        Node tasks = Sequence.of(expansion.all(file -> file.outside().stream()), Style.BLOCK);
        tree = merged(tree, mapping("design", mapping("outside", tasks)), lines);
        Problems problems = new Problems();
        Design design = DesignText.fromTree(tree, LIMITS, problems).orElseThrow(() -> new BlueprintException(problems.errors().stream()
                .map(each -> lines.message(new Place(each.line(), each.column()), each.message())).collect(Collectors.joining("\n"))));
        // Short forms, such as the fencing of hosts, create objects that no line lists.
        requireAtMost(RESOURCES, design.topology().all(Resource.class).count());
        requireAtMost(OBJECTS, design.topology().elements().size());
        Stream<OutsideTask> placeholders = examples(entered, adding).stream().map(each -> OutsideTask.before(
                "%s: replace the example %s in the design.".formatted(each.label(), Expressions.text(expansion.value(each.name())))));
        return design.withInfo(design.info().withTasks(Stream.concat(placeholders, design.info().tasks().stream()).toList()));
    }

    private static ItemLimit limit(Predicate<String> lists, int most, String kind) {
        return new ItemLimit(lists, most,
                "The blueprint exceeds the limit of %d %s. Use shorter lists, or divide it into several workloads.".formatted(most, kind));
    }

    private void requireAtMost(ItemLimit limit, long count) {
        if (count > limit.most()) {
            throw new BlueprintException(workload.file() + ": " + limit.message());
        }
    }

    private static Node mapping(String key, Node value) {
        return Mapping.of(List.of(Entry.of(key, value)), Style.BLOCK);
    }

    /// Merges mappings by key and joins lists. Of two single values, the later one counts.
    private static Node merged(Node earlier, Node later, SourceLines lines) {
        if (earlier instanceof Mapping first && later instanceof Mapping second) {
            Map<String, Entry> entries = new LinkedHashMap<>();
            Stream.concat(first.entries().stream(), second.entries().stream()).forEach(entry -> entries.merge(entry.name(), entry,
                    (old, next) -> new Entry(next.key(), merged(old.value(), next.value(), lines))));
            return second.withEntries(List.copyOf(entries.values()));
        }
        if (earlier instanceof Sequence first && later instanceof Sequence second) {
            return new Sequence(second.place(), Stream.concat(first.items().stream(), second.items().stream()).toList(), second.style());
        }
        if (!(earlier instanceof Scalar)) {
            throw lines.error(later,
                    "Expected a %s, to combine with the other blueprint files.".formatted(earlier instanceof Mapping ? "mapping" : "list"));
        }
        return later;
    }
}
