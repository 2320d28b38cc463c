package org.quorate.simulate.ids;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.cib.XmlElement;
import org.quorate.cib.outline.CibOutline;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// Lists the ids and references in the CIB that a design exports, including generated ids and preserved XML.
///
/// Source: Pacemaker's schemas (the types ID and IDREF), lib/common/xml.c (`expand_idref`)
public final class ExportedIds {

    private static final String ID = "id";
    /// The elements whose id need not be unique.
    private static final Set<String> FREE_IDS = Set.of("node", "acl_target");
    /// The attributes that contain a reference, by element.
    private static final Map<String, List<String>> REFERRING = Map.of("obj_ref", List.of(ID), "resource_ref", List.of(ID),
            "role", List.of(ID), "acl_permission", List.of("reference"), "primitive", List.of("template"),
            "rsc_location", List.of("rsc"), "rsc_ticket", List.of("rsc"), "rsc_colocation", List.of("rsc", "with-rsc"),
            "rsc_order", List.of("first", "then"));

    private final CibOutline outline;
    private final Map<String, List<Use>> definitions = new LinkedHashMap<>();
    private final List<Use> references = new ArrayList<>();

    /// A definition of an id, or a reference to it.
    ///
    /// @param element the name of the XML element
    /// @param owner   the object that contains the element; empty for properties and defaults
    public record Use(String id, String element, String attribute, Optional<ElementId> owner) {

        public boolean isIdRef() {
            return attribute.equals("id-ref");
        }
    }

    private ExportedIds(Topology topology) {
        outline = CibOutline.of(topology, NodeIds.of(topology));
        collect(outline.configuration(), Optional.empty());
    }

    public static ExportedIds of(Facts facts) {
        return facts.keep(ExportedIds.class, () -> new ExportedIds(facts.asWritten()));
    }

    CibOutline outline() {
        return outline;
    }

    public boolean defines(String id) {
        return definitions.containsKey(id);
    }

    /// Returns the definitions of each id that has several.
    public List<List<Use>> duplicates() {
        return definitions.values().stream().filter(same -> same.size() > 1).toList();
    }

    /// Returns the references to nothing. An `id-ref` finds only an element of its own kind.
    public List<Use> dangling() {
        return references.stream().filter(reference -> !isResolved(reference)).distinct().toList();
    }

    private boolean isResolved(Use reference) {
        return definitions.getOrDefault(reference.id(), List.of()).stream()
                .anyMatch(definition -> !reference.isIdRef() || definition.element().equals(reference.element()));
    }

    private void collect(XmlElement element, Optional<ElementId> outer) {
        Optional<ElementId> owner = outline.origin(element).or(() -> outer);
        List<String> referring = REFERRING.getOrDefault(element.name(), List.of("id-ref"));
        for (String attribute : referring) {
            element.attribute(attribute).ifPresent(id -> references.add(new Use(id, element.name(), attribute, owner)));
        }
        String id = element.attributes().get(ID);
        if (id != null && !referring.contains(ID) && !FREE_IDS.contains(element.name())) {
            definitions.computeIfAbsent(id, _ -> new ArrayList<>()).add(new Use(id, element.name(), ID, owner));
        }
        element.children().forEach(child -> collect(child, owner));
    }
}
