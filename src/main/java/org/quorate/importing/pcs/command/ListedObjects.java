package org.quorate.importing.pcs.command;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.Part;

/// Merges a listing into the configuration that earlier listings and commands have built. Listed objects replace their earlier state,
/// and all other objects stay.
final class ListedObjects {

    private static final List<String> REFERENCES = List.of("rsc", "rsc-pattern", "with-rsc", "first", "then", "ticket", "node", "uname",
            "attribute", "index", "target", "target-pattern", "target-attribute", "target-value");
    private static final Set<String> NAMED = Set.of("resource_ref", "tag", "alert", "acl_role", "acl_target", "acl_group");

    private ListedObjects() {
    }

    static void merge(CibDraft listing, Cib cib) {
        for (String name : Cib.SECTIONS) {
            Element section = cib.section(name);
            List<Part> listed = listing.section(name).children();
            switch (name) {
                case "resources" -> listed.forEach(resource -> mergeResource(resource, cib));
                case "crm_config" -> listed.forEach(set -> mergeProperties(set, cib));
                default -> {
                    Set<List<String>> shown = listed.stream().map(object -> identity(object.element())).collect(Collectors.toSet());
                    section.children().stream().filter(object -> shown.contains(identity(object.xml()))).forEach(Element::remove);
                    listed.forEach(object -> cib.copy(object, section));
                }
            }
        }
    }

    /// pcs prints the ids of constraints, levels and defaults only with `--full`, so these are identified by what they refer to.
    private static List<String> identity(XmlElement object) {
        return Stream
                .concat(Stream.of(object.name()), object.all().flatMap(part -> (NAMED.contains(part.name()) ? List.of("id") : REFERENCES)
                        .stream().flatMap(attribute -> part.attribute(attribute).stream()))).toList();
    }

    /// A resource that is listed alone stays in its group or clone.
    private static void mergeResource(Part resource, Cib cib) {
        List<Element> earlier = resource.element().all().filter(each -> List.of(ClusterState.RESOURCES).contains(each.name()))
                .flatMap(each -> each.attribute("id").stream()).flatMap(id -> cib.find(id).stream()).toList();
        Optional<Element> position = resource.get("id").flatMap(cib::find);
        Element copy = cib.copy(resource, cib.section("resources"));
        position.ifPresent(old -> copy.moveNextTo(old, true));
        position.ifPresent(Element::remove);
        earlier.forEach(Element::remove);
    }

    private static void mergeProperties(Part set, Cib cib) {
        Element section = cib.section("crm_config");
        List<Element> earlier = section.children(set.name());
        Element copy = cib.copy(set, section);
        if (!earlier.isEmpty()) {
            for (Element pair : copy.children("nvpair")) {
                earlier.getFirst().find("name", pair.get("name")).ifPresent(Element::remove);
                earlier.getFirst().append(pair);
            }
            copy.remove();
        }
    }
}
