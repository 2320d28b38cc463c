package org.quorate.designfile;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Info;
import org.quorate.model.Intentions;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PowerFeed;
import org.quorate.model.Rack;
import org.quorate.model.Scenario;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;

/// What a design file says of a thing in the machine room or of the design itself, for people who compare: `supplies` is
/// `{source: pdu-a1, outlet: 3}, {source: pdu-b1}`.
public final class ElementEntries {

    /// the keys that say which part is meant, and need no word
    private static final Set<String> SUBJECTS = Set.of("source", "name");

    private ElementEntries() {
    }

    /// By their keys, in the order of the file. The name is among them.
    public static Map<String, String> of(PhysicalElement element) {
        return entries(node(element));
    }

    /// The same in words, with the names of the things that it refers to: `pdu-a1 outlet 3, pdu-b1`. The file has their ids, which stay
    /// when they are renamed.
    public static Map<String, String> named(PhysicalElement element, Topology topology) {
        Map<String, String> entries = new LinkedHashMap<>();
        ((Mapping) node(element)).entries().forEach(entry -> entries.put(entry.name(),
                entry.name().equals("id") ? element.id().value() : words(entry.value(), part(element, entry), topology)));
        return entries;
    }

    /// Returns the items of those [#named] entries that are lists.
    public static Map<String, List<String>> namedItems(PhysicalElement element, Topology topology) {
        Map<String, List<String>> lists = new LinkedHashMap<>();
        for (Node.Entry entry : ((Mapping) node(element)).entries()) {
            if (entry.value() instanceof Sequence sequence) {
                lists.put(entry.name(), items(sequence, part(element, entry), topology));
            }
        }
        return lists;
    }

    private static List<String> items(Sequence sequence, Object value, Topology topology) {
        return IntStream.range(0, sequence.items().size()).mapToObj(i -> words(sequence.items().get(i), ((List<?>) value).get(i), topology))
                .toList();
    }

    /// @param value what the node was written of: its type tells a reference from a text
    private static String words(Node node, Object value, Topology topology) {
        return switch (node) {
            case Scalar scalar ->
                    value instanceof ElementId id ? topology.find(id).map(Element::name).orElse(scalar.text()) : scalar.text();
            case Sequence sequence -> String.join(", ", items(sequence, value, topology));
            case Mapping mapping when mapping.entries().isEmpty() -> "not described";
            case Mapping mapping -> mapping.entries().stream().map(entry -> {
                String words = words(entry.value(), part(value, entry), topology);
                return (SUBJECTS.contains(entry.name()) ? "" : entry.name() + " ")
                        + (entry.value() instanceof Sequence ? "[" + words + "]" : words);
            }).collect(Collectors.joining(" "));
        };
    }

    /// In the machine room, each key is the name of a component.
    private static Object part(Object record, Node.Entry entry) {
        Object value = Components.get((Record) record, entry.name());
        return value instanceof Optional<?> present ? present.orElseThrow() : value;
    }

    public static Map<String, String> of(Info info) {
        return entries(DocumentForms.INFO.write(info));
    }

    public static Map<String, String> of(Intentions intentions) {
        return entries(DocumentForms.INTENTIONS.write(intentions));
    }

    public static Map<String, String> of(Scenario scenario) {
        return entries(ScenarioForms.SCENARIO.write(scenario));
    }

    public static Map<String, String> of(ServiceGoal goal) {
        return entries(GoalForms.GOAL.write(goal));
    }

    public static Map<String, String> of(Settings settings) {
        return entries(DocumentForms.SETTINGS.write(settings));
    }

    public static Map<String, String> of(Settings.Waiver waiver) {
        return entries(DocumentForms.WAIVER.write(waiver));
    }

    private static Map<String, String> entries(Node node) {
        Map<String, String> entries = new LinkedHashMap<>();
        ((Mapping) node).entries().forEach(entry -> entries.put(entry.name(), text(entry.value(), false)));
        return entries;
    }

    /// Omits interfaces and resolved names. They record what an import has seen, and are no change that anyone must make.
    private static Node node(PhysicalElement element) {
        return switch (element) {
            case Site site -> PhysicalForms.SITE.write(site);
            case SiteLink link -> PhysicalForms.SITE_LINK.write(link);
            case Rack rack -> PhysicalForms.RACK.write(rack);
            case PowerFeed feed -> PhysicalForms.FEED.write(feed);
            case Pdu pdu -> PhysicalForms.PDU.write(pdu);
            case Network network -> PhysicalForms.NETWORK.write(network);
            case Switch device -> PhysicalForms.SWITCH.write(device);
            case SharedStorage storage -> PhysicalForms.STORAGE.write(storage);
            case Host host -> PhysicalForms.HOST.write(host.withNetworkNames(Map.of(), Map.of()));
            case VirtualMachine machine -> PhysicalForms.VIRTUAL_MACHINE.write(machine.withNetworkNames(Map.of(), Map.of()));
        };
    }

    private static String text(Node node, boolean within) {
        return switch (node) {
            case Scalar scalar -> scalar.text();
            case Sequence sequence -> {
                String items = sequence.items().stream().map(item -> text(item, true)).collect(Collectors.joining(", "));
                yield within ? "[" + items + "]" : items;
            }
            case Mapping mapping -> mapping.entries().stream().map(entry -> entry.name() + ": " + text(entry.value(), true))
                    .collect(Collectors.joining(", ", "{", "}"));
        };
    }

    /// An import creates such a machine for each node. It may be any machine of another design.
    public static boolean hasOnlyName(PhysicalElement element) {
        return Set.of("id", "name").containsAll(of(element).keySet());
    }
}
