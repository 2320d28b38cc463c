package org.quorate.diff;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.cib.XmlElement;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.model.AgentName;

/// Lists the changes of one value in a configuration. Names and values come from the schema, and from the metadata of Pacemaker and agents.
final class SingleValueChanges {

    private static final Set<String> IDENTIFIERS = Set.of("id", "id-ref");
    private static final Set<String> REFERENCES = Set.of("rsc", "with-rsc", "first", "then");
    private static final Set<String> COUNTS = Set.of("replicas", "replicas-per-host", "promoted-max", "masters", "control-port", "port",
            "internal-port", "host-netmask");
    /// Values for names whose type is only "text".
    private static final Map<String, List<String>> TEXTS = Map.ofEntries(
            Map.entry("provides", List.of("unfencing")),
            Map.entry("remote-node", List.of("cabin")),
            Map.entry("container-attribute-target", List.of("host")),
            Map.entry("node", List.of("oak", "elm")),
            Map.entry("ip-range-start", List.of("192.0.2.141")),
            Map.entry("type", List.of("Stateful", "fence_mpath")),
            Map.entry("provider", List.of("heartbeat")),
            Map.entry("timeout", List.of("90s")),
            Map.entry("interval", List.of("45s")),
            Map.entry("value", List.of("1")),
            Map.entry("devices", List.of("/dev/mapper/lun1,/dev/mapper/lun2")));
    /// Zones are numbers, because crm_simulate never finishes comparing other texts as versions.
    private static final Map<String, List<String>> NODE_ATTRIBUTES = Map.of("standby", List.of("on"), "maintenance", List.of("on"),
            "terminate", List.of("true"), "zone", List.of("1", "2"));

    /// @param kind the element and the sort of value, such as `clone meta_attributes`
    record Change(String kind, String description, XmlElement old, XmlElement changed) {

        XmlElement appliedTo(XmlElement element) {
            return element.equals(old) ? changed
                    : new XmlElement(element.name(), element.attributes(), element.children().stream().map(this::appliedTo).toList());
        }
    }

    private final SchemaAttributes schema;
    private final List<String> resources;
    private final List<Change> changes = new ArrayList<>();

    private SingleValueChanges(XmlElement configuration, SchemaAttributes schema) {
        this.schema = schema;
        resources = children(configuration, "resources").flatMap(section -> section.children().stream())
                .filter(each -> !each.name().equals("template")).map(SingleValueChanges::id).toList();
    }

    static List<Change> of(XmlElement configuration, SchemaAttributes schema) {
        SingleValueChanges all = new SingleValueChanges(configuration, schema);
        all.visit(configuration, "");
        return all.changes;
    }

    private void visit(XmlElement element, String outerId) {
        String owner = element.attribute("id").orElse(outerId);
        if (element.name().equals("nvpair")) {
            String value = element.attribute("value").orElseThrow();
            if (!ConfigurationValues.RUN_TIME.contains(element.attribute("name").orElseThrow())) {
                attribute(element, owner, "value", value.matches("\\d+") ? List.of("0", "99") : List.of(value + "2"));
            }
            return;
        }
        schema.of(element.name()).forEach((name, listed) -> {
            if (!IDENTIFIERS.contains(name)) {
                attribute(element, owner, name, listed.isEmpty() ? unlisted(name) : listed);
            }
        });
        options(element, owner);
        for (XmlElement child : element.children()) {
            boolean isRemovable = child.name().equals("op") || child.name().endsWith("-mapping") || child.name().startsWith("rsc_")
                    || (child.name().equals("nvpair") && !ConfigurationValues.RUN_TIME.contains(child.attribute("name").orElseThrow()));
            if (isRemovable && child.attribute("id").isPresent()) {
                List<XmlElement> rest = element.children().stream().filter(other -> !other.equals(child)).toList();
                changes.add(new Change("without " + child.name(), "without " + id(child), element, with(element, rest)));
            }
            visit(child, owner);
        }
    }

    private void options(XmlElement element, String owner) {
        switch (element.name()) {
            case "primitive", "template" -> {
                boolean isDevice = element.attribute("class").filter("stonith"::equals).isPresent();
                pairs(element, owner, "meta_attributes", (isDevice ? OptionCatalogue.FENCE_META : OptionCatalogue.PRIMITIVE_META).all());
                pairs(element, owner, "instance_attributes", parameters(element));
                pairs(element, owner, "instance_attributes", isDevice ? OptionCatalogue.FENCE_DEVICE.all() : List.of());
                pair(element, owner, "utilization", "cpu", "9");
            }
            case "group", "clone", "bundle" -> {
                OptionCatalogue meta = OptionCatalogue.valueOf(element.name().toUpperCase(java.util.Locale.ROOT) + "_META");
                pairs(element, owner, "meta_attributes", meta.all());
                pairs(element, owner, "instance_attributes", element.all().flatMap(each -> parameters(each).stream()).distinct().toList());
            }
            case "op" -> pair(element, owner, "instance_attributes", "OCF_CHECK_LEVEL", "10");
            case "crm_config" -> pairs(element, "cluster", "cluster_property_set", OptionCatalogue.CLUSTER_PROPERTIES.all().stream()
                    .filter(each -> each.since().filter(version -> version.compareTo("2.1.5") > 0).isEmpty())
                    .filter(each -> !ConfigurationValues.RUN_TIME.contains(each.name())).toList());
            case "rsc_defaults" -> pairs(element, "resources", "meta_attributes",
                    Stream.concat(OptionCatalogue.PRIMITIVE_META.all().stream(), OptionCatalogue.CLONE_META.all().stream()).toList());
            case "op_defaults" -> pairs(element, "operations", "meta_attributes", OptionCatalogue.OPERATION.all());
            case "node" -> new java.util.TreeMap<>(NODE_ATTRIBUTES)
                    .forEach((name, values) -> values.forEach(value -> pair(element, "node" + owner, "instance_attributes", name, value)));
            default -> {
            }
        }
    }

    static List<Parameter> parameters(XmlElement resource) {
        if (resource.attribute("class").isEmpty()) {
            return List.of();
        }
        AgentName agent = new AgentName(resource.attribute("class").orElseThrow(), resource.attribute("provider"),
                resource.attribute("type").orElseThrow());
        return AgentCatalogue.bundled().find(agent).map(AgentMetadata::parameters).orElse(List.of());
    }

    private List<String> unlisted(String name) {
        if (REFERENCES.contains(name)) {
            return resources;
        }
        return COUNTS.contains(name) ? List.of("1", "3") : TEXTS.getOrDefault(name, List.of("other"));
    }

    private void attribute(XmlElement element, String owner, String name, List<String> values) {
        for (String value : values.stream().distinct().toList()) {
            Map<String, String> attributes = new LinkedHashMap<>(element.attributes());
            if (!value.equals(attributes.put(name, value))) {
                changes.add(new Change(element.name(), "%s of %s: %s=%s".formatted(element.name(), owner, name, value), element,
                        new XmlElement(element.name(), attributes, element.children())));
            }
        }
    }

    private void pairs(XmlElement element, String owner, String kind, List<Parameter> parameters) {
        for (Parameter parameter : parameters.stream().distinct().toList()) {
            List<String> values = switch (parameter.type()) {
                case BOOLEAN -> List.of("true", "false");
                case SELECT -> parameter.choices();
                case INTEGER -> List.of("1", "2");
                case SCORE -> List.of("-INFINITY", "0", "INFINITY");
                case TIME -> List.of("77s");
                case PERCENTAGE -> List.of("50%");
                case STRING -> TEXTS.getOrDefault(parameter.name(), List.of("other"));
            };
            values.forEach(value -> pair(element, owner, kind, parameter.name(), value));
        }
    }

    /// Sets a value in the first set of its kind, or in a new one.
    private void pair(XmlElement element, String owner, String kind, String name, String value) {
        Optional<XmlElement> present = children(element, kind).findFirst();
        XmlElement set = present.orElse(new XmlElement(kind, Map.of("id", "new-set"), List.of()));
        List<XmlElement> pairs = new ArrayList<>(set.children());
        if (pairs.stream().anyMatch(pair -> name.equals(pair.attributes().get("name")) && value.equals(pair.attributes().get("value")))) {
            return;
        }
        pairs.removeIf(pair -> name.equals(pair.attributes().get("name")));
        pairs.add(new XmlElement("nvpair", Map.of("id", "new-pair", "name", name, "value", value), List.of()));
        List<XmlElement> children = new ArrayList<>(element.children());
        present.ifPresentOrElse(old -> children.set(children.indexOf(old), with(set, pairs)), () -> children.addFirst(with(set, pairs)));
        String sort = element.attribute("class").filter("stonith"::equals).orElse(element.name());
        changes.add(new Change(sort + " " + kind, "%s of %s: %s=%s".formatted(kind, owner, name, value), element, with(element, children)));
    }

    private static XmlElement with(XmlElement element, List<XmlElement> children) {
        return new XmlElement(element.name(), element.attributes(), children);
    }

    private static Stream<XmlElement> children(XmlElement element, String name) {
        return element.children().stream().filter(child -> child.name().equals(name));
    }

    private static String id(XmlElement element) {
        return element.attribute("id").orElseThrow();
    }
}
