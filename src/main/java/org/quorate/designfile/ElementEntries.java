package org.quorate.designfile;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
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

    private ElementEntries() {
    }

    /// By their keys, in the order of the file. The name is among them.
    public static Map<String, String> of(PhysicalElement element) {
        return entries(node(element));
    }

    /// The same with the names of the things that it refers to. The file has their ids, which stay when they are renamed.
    public static Map<String, String> named(PhysicalElement element, Topology topology) {
        Map<String, String> entries = of(element);
        UnaryOperator<String> name = text -> Optional.of(text).filter(ElementId::isValid).map(ElementId::of)
                .flatMap(id -> topology.find(id, PhysicalElement.class)).map(PhysicalElement::name).orElse(text);
        ((Mapping) node(element)).entries().stream().filter(entry -> !entry.name().equals("name") && !entry.name().equals("id"))
                .forEach(entry -> entries.put(entry.name(), text(entry.value(), false, name)));
        return entries;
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

    public static Map<String, String> of(Settings settings) {
        return entries(DocumentForms.SETTINGS.write(settings));
    }

    public static Map<String, String> of(Settings.Waiver waiver) {
        return entries(DocumentForms.WAIVER.write(waiver));
    }

    private static Map<String, String> entries(Node node) {
        Map<String, String> entries = new LinkedHashMap<>();
        ((Mapping) node).entries().forEach(entry -> entries.put(entry.name(), text(entry.value(), false, UnaryOperator.identity())));
        return entries;
    }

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
            case Host host -> PhysicalForms.HOST.write(host);
            case VirtualMachine machine -> PhysicalForms.VIRTUAL_MACHINE.write(machine);
        };
    }

    private static String text(Node node, boolean within, UnaryOperator<String> name) {
        return switch (node) {
            case Scalar scalar -> name.apply(scalar.text());
            case Sequence sequence -> {
                String items = sequence.items().stream().map(item -> text(item, true, name)).collect(Collectors.joining(", "));
                yield within ? "[" + items + "]" : items;
            }
            case Mapping mapping -> mapping.entries().stream().map(entry -> entry.name() + ": " + text(entry.value(), true, name))
                    .collect(Collectors.joining(", ", "{", "}"));
        };
    }
}
