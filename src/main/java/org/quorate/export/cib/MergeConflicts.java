package org.quorate.export.cib;

import static org.quorate.export.cib.XPaths.isOneOf;
import static org.quorate.export.cib.XPaths.where;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.cib.XmlElement;

/// Finds the elements of a cluster with which `cibadmin --modify` merges XML wrongly. It matches elements by id and appends the others,
/// so it duplicates a part that has another id, and puts a new member behind those that must follow it.
///
/// Source: Pacemaker 2.1.5 lib/common/xml.c (`add_xml_object`)
public final class MergeConflicts {

    /// Elements whose children belong to the object around them, whichever id they have themselves.
    private static final Set<String> CONTAINERS = Set.of("instance_attributes", "meta_attributes", "utilization", "cluster_property_set",
            "operations", "network", "storage", "select", "select_attributes");
    /// Elements whose id is only a label, each with the attributes that identify it instead. Without any, all of an object are alike.
    private static final Map<String, List<String>> PARTS = Map.ofEntries(Map.entry("nvpair", List.of("name")),
            Map.entry("op", List.of("name")), Map.entry("attribute", List.of("name")), Map.entry("node", List.of("uname")),
            Map.entry("fencing-level", List.of("index", "target", "target-pattern", "target-attribute", "target-value")),
            Map.entry("recipient", List.of("value")), Map.entry("storage-mapping", List.of("target-dir")),
            Map.entry("port-mapping", List.of("port", "range")), Map.entry("acl_permission", List.of()),
            Map.entry("resource_set", List.of()), Map.entry("rule", List.of()), Map.entry("expression", List.of()),
            Map.entry("date_expression", List.of()), Map.entry("rsc_expression", List.of()), Map.entry("op_expression", List.of()));
    private static final Set<String> MEMBERS = Set.of("primitive", "resource_ref");
    private static final Set<String> ORDERED = Set.of("group", "resource_set");

    /// The parts by their path, which has no ids of containers.
    private final Map<String, List<XmlElement>> parts = new LinkedHashMap<>();
    private final List<String> misplacedMembers = new ArrayList<>();

    private MergeConflicts() {
    }

    /// Returns XPaths without the leading `//`. The merge is right if none of them finds anything.
    ///
    /// @param xml a section, or a configuration
    public static List<String> of(XmlElement xml) {
        MergeConflicts found = new MergeConflicts();
        found.visit(xml, xml.name());
        List<String> paths = new ArrayList<>();
        found.parts.forEach((path, alike) -> paths.add(path + hasSameKey(alike) + "[not(" + isOneOf("id", ids(alike)) + ")]"));
        paths.addAll(found.misplacedMembers);
        return paths;
    }

    private void visit(XmlElement parent, String path) {
        if (ORDERED.contains(parent.name())) {
            List<String> members = ids(parent.children().stream().filter(child -> MEMBERS.contains(child.name())).toList());
            for (int index = 1; index < members.size(); index++) {
                misplacedMembers.add("%s/*%s[not(preceding-sibling::*%s)]".formatted(path, where("id", members.get(index)),
                        where("id", members.get(index - 1))));
            }
        }
        for (XmlElement child : parent.children()) {
            String inParent = path + "/" + child.name();
            if (PARTS.containsKey(child.name()) && child.attribute("id").isPresent()) {
                parts.computeIfAbsent(inParent, _ -> new ArrayList<>()).add(child);
            }
            visit(child, CONTAINERS.contains(child.name()) ? inParent
                    : child.name() + child.attribute("id").map(id -> where("id", id)).orElse(""));
        }
    }

    /// Returns a predicate with its brackets, or nothing if a part has no key.
    private static String hasSameKey(List<XmlElement> alike) {
        List<String> keys = alike.stream().map(MergeConflicts::key).distinct().toList();
        return keys.contains("") ? "" : "[" + String.join(" or ", keys) + "]";
    }

    private static String key(XmlElement part) {
        return PARTS.getOrDefault(part.name(), List.of()).stream()
                .flatMap(name -> part.attribute(name).map(value -> isOneOf(name, List.of(value))).stream())
                .collect(Collectors.joining(" and "));
    }

    private static List<String> ids(List<XmlElement> elements) {
        return elements.stream().flatMap(element -> element.attribute("id").stream()).toList();
    }
}
