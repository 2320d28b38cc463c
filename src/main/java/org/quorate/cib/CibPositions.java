package org.quorate.cib;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import org.quorate.finding.FindingTarget;
import org.quorate.finding.SourceEntry;
import org.quorate.finding.SourceEntry.Kind;
import org.quorate.finding.SourceEntry.Owner;

/// Records the lines of a CIB's objects and options, from the start and end of each XML element.
public final class CibPositions {

    private static final Set<String> OBJECTS = Set.of("primitive", "group", "clone", "master", "bundle", "template", "rsc_location",
            "rsc_colocation", "rsc_order", "rsc_ticket", "fencing-level", "tag", "alert", "acl_role", "acl_target", "acl_group");

    private final String file;
    private final Deque<Owner> owners = new ArrayDeque<>(List.of(Owner.CLUSTER));
    private final List<SourceEntry> entries = new ArrayList<>();

    public CibPositions(String file) {
        this.file = file;
    }

    /// Returns the entries of XML text, up to the first error.
    public static List<SourceEntry> of(String file, String xml) {
        CibPositions positions = new CibPositions(file);
        try {
            for (HardenedXml reader = HardenedXml.of(xml); reader.hasNext();) {
                int event = reader.next();
                if (event == XMLStreamConstants.START_ELEMENT) {
                    Map<String, String> attributes = new LinkedHashMap<>();
                    for (int i = 0; i < reader.getAttributeCount(); i++) {
                        attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
                    }
                    positions.start(reader.getLocalName(), attributes, reader.firstLine());
                } else if (event == XMLStreamConstants.END_ELEMENT) {
                    positions.end();
                }
            }
            return positions.entries();
        } catch (XMLStreamException reportedByTheImport) {
            return positions.entries();
        }
    }

    /// @param line 0 if it is unknown
    public void start(String element, Map<String, String> attributes, int line) {
        Owner parent = owners.getFirst();
        Optional<Owner> own = owner(element, attributes);
        Owner owner = own.orElse(parent);
        owners.push(owner);
        if (own.isPresent()) {
            add(owner, "", "", line);
            if (parent.kind() == Kind.CIB_OBJECT) {
                add(parent, "", owner.name(), line);
            }
        }
        if (element.equals("nvpair")) {
            add(owner, attributes.getOrDefault("name", "name"), attributes.getOrDefault("value", ""), line);
        } else {
            attributes.forEach((name, value) -> add(owner, element.equals("op") && name.equals("name") ? FindingTarget.OPERATION : name,
                    value, line));
        }
    }

    public void end() {
        owners.pop();
    }

    public List<SourceEntry> entries() {
        return List.copyOf(entries);
    }

    private static Optional<Owner> owner(String element, Map<String, String> attributes) {
        return element.equals("node") ? Optional.ofNullable(attributes.get("uname")).map(name -> new Owner(Kind.NODE, name))
                : Optional.ofNullable(attributes.get("id")).filter(_ -> OBJECTS.contains(element))
                        .map(id -> new Owner(Kind.CIB_OBJECT, id));
    }

    private void add(Owner owner, String option, String value, int line) {
        if (line > 0) {
            entries.add(new SourceEntry(owner, option, value, file, line));
        }
    }
}
