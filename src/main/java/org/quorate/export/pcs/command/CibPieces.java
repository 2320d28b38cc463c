package org.quorate.export.pcs.command;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.model.ElementId;

/// Parts of the exported CIB, for what pcs has no words for: so both exports say the same.
public final class CibPieces {
    /// pcs makes their ids itself
    private static final Set<String> WITHOUT_KEPT_ID = Set.of("cluster_property_set", "instance_attributes", "meta_attributes", "utilization", "nvpair",
            "rule", "expression", "rsc_expression", "op_expression", "date_expression", "date_spec", "duration", "operations", "op", "resource_set",
            "acl_permission", "network", "storage");

    private final XmlElement cib;
    private final Set<String> referred;
    private final Map<Index, Map<Optional<String>, List<XmlElement>>> indexes = new ConcurrentHashMap<>();

    private record Index(String section, String attribute) {
    }

    public CibPieces(XmlElement cib) {
        this.cib = cib;
        referred = referred(cib);
    }

    /// An object of a section, put there with cibadmin.
    public List<Step> insert(String section, String id, String reason, List<ElementId> from) {
        return objects(section, "id", id).<Step>map(object -> new Step.Insert(section, xml(object), reason, from)).toList();
    }

    /// An object of a section in the place of the one that there is.
    public Stream<Step> replace(String section, String id, String reason, List<ElementId> from) {
        return objects(section, "id", id).map(object -> new Step.Replace(section, xml(object), reason, from));
    }

    /// Whether an object shares a part with others, by reference: pcs would neither write the reference nor keep the id
    /// that is referred to.
    public Optional<String> shared(String section, String id) {
        return shared(objects(section, "id", id));
    }

    /// The same for a set of a section, counted from 0.
    Optional<String> shared(String section, int index) {
        return shared(objects(section).skip(index).limit(1));
    }

    Optional<String> sharedNode(String name) {
        return shared(objects("nodes", "uname", name));
    }

    private Optional<String> shared(Stream<XmlElement> objects) {
        return objects.flatMap(XmlElement::all).anyMatch(part -> part.attributes().containsKey("id-ref")
                || WITHOUT_KEPT_ID.contains(part.name()) && part.attribute("id").filter(referred::contains).isPresent())
                ? Optional.of(PcsLimits.SHARED) : Optional.empty();
    }

    /// Every id that something refers to as a part.
    private static Set<String> referred(XmlElement cib) {
        return cib.all().flatMap(element -> Stream.of(element.attribute("id-ref"), element.attribute("reference"),
                        element.attribute("id").filter(_ -> element.name().equals("obj_ref"))))
                .flatMap(Optional::stream).filter(id -> !id.isEmpty()).collect(Collectors.toSet());
    }

    /// A set of a section, counted from 0.
    String set(String section, int index) {
        return xml(objects(section).toList().get(index));
    }

    /// The same with nothing but the pair of that name, on one line.
    String pair(String section, int index, String name) {
        XmlElement set = objects(section).toList().get(index);
        List<XmlElement> pairs = set.children().stream().filter(pair -> pair.attribute("name").equals(Optional.of(name))).toList();
        return xml(new XmlElement(set.name(), set.attributes(), pairs)).replaceAll("\n *", "");
    }

    /// A node's entry, with what stands in it.
    List<Step> node(String name, String reason, List<ElementId> from) {
        return objects("nodes", "uname", name).<Step>map(node -> new Step.Insert("nodes", xml(node), reason, from)).toList();
    }

    private Stream<XmlElement> objects(String section, String attribute, String value) {
        return indexes.computeIfAbsent(new Index(section, attribute),
                        _ -> objects(section).collect(Collectors.groupingBy(object -> object.attribute(attribute))))
                .getOrDefault(Optional.of(value), List.of()).stream();
    }

    private Stream<XmlElement> objects(String section) {
        return cib.children().stream().filter(child -> child.name().equals("configuration")).flatMap(configuration -> configuration.children().stream())
                .filter(child -> child.name().equals(section)).flatMap(child -> child.children().stream());
    }

    private static String xml(XmlElement element) {
        return XmlText.of(sorted(element)).stripTrailing();
    }

    /// attributes by name: a script does not change with the order that an imported file had them in
    private static XmlElement sorted(XmlElement element) {
        return new XmlElement(element.name(), new TreeMap<>(element.attributes()), element.children().stream().map(CibPieces::sorted).toList());
    }
}
