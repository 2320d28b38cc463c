package org.quorate.importing.crmsh;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.importing.draft.Part;

/// One object as crmsh sees it. A group, clone or bundle refers to its members, which are objects of their own.
///
/// @param section of the CIB
record CrmObject(String section, Part element) {

    static final String MEMBER = "crmsh-ref";
    static final String TOPOLOGY = "fencing-topology";
    static final String TOPOLOGY_ID = "fencing_topology";
    private static final Set<String> OPTION_SECTIONS = Set.of("crm_config", "rsc_defaults", "op_defaults");
    private static final Set<String> CONTAINERS = Set.of("group", "clone", "master", "bundle");

    /// For a node, its name.
    String id() {
        if (section.equals(TOPOLOGY)) {
            return TOPOLOGY_ID;
        }
        // a set that only refers to another has no ID
        return element.get(isNode() ? "uname" : "id").or(() -> element.get("id"))
                .orElseGet(() -> section + " " + element.get("id-ref").orElse(""));
    }

    /// The name of its XML element.
    String kind() {
        return element.name();
    }

    boolean is(String kind) {
        return kind().equals(kind);
    }

    boolean isNode() {
        return section.equals("nodes");
    }

    boolean isResource() {
        return section.equals("resources");
    }

    boolean isContainer() {
        return CONTAINERS.contains(kind());
    }

    /// Whether it is a set of cluster properties or of defaults.
    boolean isOptions() {
        return OPTION_SECTIONS.contains(section);
    }

    List<String> members() {
        return children(element, MEMBER).stream().map(member -> member.get("id").orElse("")).toList();
    }

    static List<Part> children(Part parent, String name) {
        return parent.children().stream().filter(child -> child.name().equals(name)).toList();
    }

    /// The element and all that it contains.
    static Stream<Part> descendants(Part element) {
        return Stream.concat(Stream.of(element), element.children().stream().flatMap(CrmObject::descendants));
    }

    static boolean has(Part element, String attribute, String value) {
        return element.get(attribute).equals(Optional.of(value));
    }

    CrmObject copy() {
        return new CrmObject(section, element.copy());
    }
}
