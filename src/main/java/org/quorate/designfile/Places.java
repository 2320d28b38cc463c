package org.quorate.designfile;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Place;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingTarget;
import org.quorate.model.ElementId;

/// Where in a design's text the things stand that findings speak of.
public final class Places {

    /// the parts of `cluster` that say something of the cluster as a whole
    private static final Set<String> OF_THE_WHOLE =
            Set.of("name", "corosync", "sbd", "properties", "resourceDefaults", "operationDefaults", "quorumDevices");
    private static final Set<String> REQUIREMENTS = Set.of(FindingTarget.GOAL, FindingTarget.SCENARIO, FindingTarget.INTENTION);
    /// the keys of options that a design spells differently
    private static final Map<String, String> KEYS = Map.of("nodeId", "nodeid", "votes", "quorum_votes", "disks", "SBD_DEVICE",
            "agent", "type");

    private final Mapping root;
    private final Map<ElementId, Mapping> elements;

    Places(Mapping root, Map<ElementId, Mapping> elements) {
        this.root = root;
        this.elements = Map.copyOf(elements);
    }

    private record Written(String option, Place key, Scalar value) {
    }

    /// The finding's option, else its first subject that is written, else the cluster.
    public Place of(Finding finding) {
        FindingTarget target = finding.target();
        List<Mapping> subjects = finding.subjects().stream().map(elements::get).flatMap(Stream::ofNullable).toList();
        Stream<List<Entry>> searched = target.object().isPresent()
                ? subjects.stream().map(subject -> subject.entries().stream().skip(1).filter(entry -> !entry.name().equals("id")).toList())
                : Stream.of(root.value("cluster").map(Places::entries).orElse(List.of()).stream()
                        .filter(entry -> OF_THE_WHOLE.contains(entry.name())).toList(),
                        root.value("settings").map(Places::entries).orElse(List.of()));
        return ofRequirement(target).or(() -> searched.flatMap(entries -> best(target, entries).stream()).findFirst())
                .or(() -> subjects.stream().findFirst().map(Mapping::place))
                .or(() -> finding.subjects().isEmpty() ? Optional.empty() : ofWhatFollows())
                .or(() -> root.entry("cluster").map(entry -> entry.key().place())).orElse(root.place());
    }

    private Optional<Place> ofRequirement(FindingTarget target) {
        String entry = target.value().orElse("");
        return target.option().filter(key -> target.object().isEmpty() && REQUIREMENTS.contains(key)).flatMap(root::value)
                .flatMap(section -> section instanceof Sequence list && entry.matches("\\d{1,9}")
                        ? list.items().stream().skip(Integer.parseInt(entry)).findFirst().map(Node::place) : entry(section, entry));
    }

    /// An entry of an element, at any depth; else the element.
    public Optional<Place> of(ElementId element, String key) {
        return Optional.ofNullable(elements.get(element)).map(mapping -> entry(mapping, key).orElse(mapping.place()));
    }

    /// Lines of the text, counted from 1, both ends included.
    public record Lines(int first, int last) {
    }

    /// The lines of an element, or the one from which it follows.
    public Optional<Lines> lines(ElementId element) {
        return Optional.ofNullable(elements.get(element)).map(item -> new Lines(item.place().line(), lastLine(item)))
                .or(() -> ofWhatFollows().map(place -> new Lines(place.line(), place.line())));
    }

    private static int lastLine(Node node) {
        Stream<Node> within = node instanceof Sequence sequence ? sequence.items().stream() : entries(node).stream().map(Entry::value);
        return within.mapToInt(Places::lastLine).reduce(node.place().line(), Math::max);
    }

    /// An entry below a key of `cluster`, at any depth; else that key.
    public Optional<Place> ofSetting(String setting, String key) {
        return root.value("cluster").map(Places::entries).orElse(List.of()).stream().filter(entry -> entry.name().equals(setting))
                .findFirst().map(entry -> entry(entry.value(), key).orElse(entry.key().place()));
    }

    private static Optional<Place> entry(Node node, String key) {
        return switch (node) {
            case Scalar _ -> Optional.empty();
            case Sequence sequence -> sequence.items().stream().flatMap(item -> entry(item, key).stream()).findFirst();
            case Mapping mapping -> mapping.entries().stream().filter(entry -> entry.name().equals(key))
                    .map(entry -> entry.key().place()).findFirst()
                    .or(() -> mapping.entries().stream().flatMap(entry -> entry(entry.value(), key).stream()).findFirst());
        };
    }

    /// Devices that are not written follow from one line.
    private Optional<Place> ofWhatFollows() {
        return root.value("cluster").map(Places::entries).orElse(List.of()).stream().filter(entry -> entry.name().equals("fencing"))
                .findFirst().map(entry -> entry.key().place());
    }

    private static List<Entry> entries(Node node) {
        return node instanceof Mapping mapping ? mapping.entries() : List.of();
    }

    private static Optional<Place> best(FindingTarget target, List<Entry> entries) {
        return target.best(entries.stream().flatMap(entry -> written(entry.key(), entry.value())).toList(),
                each -> target.option().filter(each.option()::equals).orElse(KEYS.getOrDefault(each.option(), each.option())),
                each -> each.value().text()).map(each -> target.value().isPresent() ? each.value().place() : each.key());
    }

    private static Stream<Written> written(Scalar key, Node node) {
        return switch (node) {
            case Scalar value -> Stream.of(new Written(key.text(), key.place(), value));
            case Sequence sequence -> sequence.items().stream().flatMap(item -> written(key, item));
            case Mapping pair when pair.value("name").orElse(pair) instanceof Scalar option && pair.value("value").isPresent() ->
                    written(option, pair.value("value").orElseThrow());
            case Mapping mapping -> mapping.entries().stream().flatMap(entry -> written(entry.key(), entry.value()));
        };
    }
}
