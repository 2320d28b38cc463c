package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ValueKey;
import org.quorate.export.cib.CibElements;
import org.quorate.export.pcs.command.CibPieces;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// One of two designs that are compared, with the steps that would build it from nothing.
///
/// @param plan    of the whole configuration
/// @param cib     its configuration as XML
/// @param objects those of the sections that are lists of objects, by what they are called
record Side(Topology topology, PcsPlan plan, CibElements cib, Map<ObjectKey, Item> objects) {

    private static final Set<String> WITHOUT_NAMES = Set.of("crm_config", "rsc_defaults", "op_defaults", "nodes");

    /// An object with all that stands in it.
    ///
    /// @param values by the names of the objects in it
    record Item(String section, XmlElement xml, Map<ObjectKey, Map<ValueKey, String>> values, Optional<ElementId> element) {

        String id() {
            return xml.attribute("id").orElse("");
        }

        boolean isOfResources() {
            return section.equals("resources");
        }

        boolean isTemplate() {
            return isOfResources() && xml.name().equals("template");
        }

        /// Every id that it refers to, and the nodes that it names.
        Set<String> references() {
            Set<String> names = new HashSet<>();
            xml.all().forEach(part -> {
                Stream.of("rsc", "with-rsc", "first", "then", "reference", "template", "node", "target", "id-ref")
                        .forEach(key -> part.attribute(key).ifPresent(names::add));
                part.attribute("devices").ifPresent(devices -> names.addAll(List.of(devices.split(","))));
                if (Set.of("resource_ref", "obj_ref", "role").contains(part.name())) {
                    part.attribute("id").ifPresent(names::add);
                }
            });
            return names;
        }
    }

    /// The names of the parameters and attributes whose value contains a secret.
    Stream<String> secretParameters() {
        List<String> names = new ArrayList<>();
        for (XmlElement element : cib.root().all().toList()) {
            element.attributes().forEach((attribute, value) -> {
                if (Secrets.hasPlaceholder(value)) {
                    names.add(element.attribute("name").orElse(attribute));
                }
            });
        }
        return names.stream();
    }

    static Side of(Topology topology, PcsPlan plan, CibElements cib) {
        Map<ObjectKey, Item> objects = new LinkedHashMap<>();
        configuration(cib).children().stream().filter(section -> !WITHOUT_NAMES.contains(section.name()))
                .forEach(section -> section.children()
                        .forEach(part -> objects.put(ConfigurationValues.key(section.name(), part), new Item(section.name(), part,
                                ConfigurationValues.of(section.name(), part), cib.origin().apply(part)))));
        return new Side(topology, plan, cib, objects);
    }

    private static XmlElement configuration(CibElements cib) {
        return cib.root().children().stream().filter(child -> child.name().equals("configuration")).findFirst().orElseThrow();
    }

    /// A section; empty where there is none.
    XmlElement section(String name) {
        return configuration(cib).children().stream().filter(child -> child.name().equals(name)).findFirst()
                .orElseGet(() -> new XmlElement(name, Map.of(), List.of()));
    }

    CibPieces pieces() {
        return new CibPieces(cib.root());
    }

    /// The outermost resources by their names.
    Map<String, Item> resources() {
        return objects.values().stream().filter(item -> item.isOfResources() && !item.isTemplate())
                .collect(Collectors.toMap(Item::id, Function.identity(), (first, _) -> first, LinkedHashMap::new));
    }

    /// The steps that speak of an element.
    List<Step> steps(ElementId element) {
        return plan.parts().stream().flatMap(part -> part.steps().stream()).filter(step -> step.from().contains(element)).toList();
    }

    /// What pcs has no words for in any of these elements.
    Optional<String> unsaid(Collection<ElementId> elements) {
        return plan.parts().stream().flatMap(part -> part.steps().stream())
                .flatMap(step -> step instanceof Step.Insert insert && insert.from().stream().anyMatch(elements::contains)
                        ? Stream.of(insert.reason()) : Stream.empty())
                .findFirst();
    }
}
