package org.quorate.simulate.ids;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlSelection;
import org.quorate.cib.outline.CibOutline;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;

/// Compares what the XPaths of ACLs cover before and after an edit. A permission covers the selected elements and all inside them.
///
/// Only the parts that both CIBs have are compared. An object that was put into another parent is meant to get that one's permissions.
///
/// Source: Pacemaker's lib/common/acl.c (`pcmk__check_acl`)
public final class AclCoverage {

    private final Elements surviving;
    private final XmlSelection before;
    private final XmlSelection after;
    private final IdentityHashMap<XmlElement, XmlElement> successors = new IdentityHashMap<>();

    public AclCoverage(Facts earlier, Facts later) {
        surviving = later.asWritten().elements();
        CibOutline old = ExportedIds.of(earlier).outline();
        CibOutline now = ExportedIds.of(later).outline();
        before = new XmlSelection(old.configuration());
        after = new XmlSelection(now.configuration());
        Map<List<ElementId>, List<XmlElement>> laterParts = byOwners(now);
        byOwners(old).forEach((owners, parts) -> pair(parts, laterParts.getOrDefault(owners, List.of())));
    }

    /// Whether an XPath and its later form cover the same. False if either cannot be evaluated.
    public boolean isKept(String oldXpath, String newXpath) {
        Set<XmlElement> old = before.coveredBy(oldXpath).orElse(null);
        Set<XmlElement> now = after.coveredBy(newXpath).orElse(null);
        return old != null && now != null
                && successors.entrySet().stream().allMatch(part -> old.contains(part.getKey()) == now.contains(part.getValue()));
    }

    /// A rename changes ids, but no structure. A deletion changes the structure, but no ids.
    private void pair(List<XmlElement> old, List<XmlElement> now) {
        boolean hasSameStructure = old.stream().map(XmlElement::name).toList().equals(now.stream().map(XmlElement::name).toList());
        for (int i = 0; i < old.size(); i++) {
            XmlElement part = old.get(i);
            Optional<XmlElement> successor = hasSameStructure ? Optional.of(now.get(i))
                    : now.stream().filter(each -> identity(each).equals(identity(part))).findFirst();
            successor.ifPresent(found -> successors.put(part, found));
        }
    }

    private static List<?> identity(XmlElement part) {
        return List.of(part.name(), part.attribute("id"), part.attribute("id-ref"));
    }

    /// Groups the elements of the surviving objects by the surviving objects around them, the outermost first.
    private Map<List<ElementId>, List<XmlElement>> byOwners(CibOutline outline) {
        Map<List<ElementId>, List<XmlElement>> parts = new HashMap<>();
        collect(outline, outline.configuration(), List.of(), parts);
        return parts;
    }

    private void collect(CibOutline outline, XmlElement element, List<ElementId> outer, Map<List<ElementId>, List<XmlElement>> parts) {
        List<ElementId> owners = new ArrayList<>(outer);
        outline.origin(element).ifPresent(owners::add);
        if (owners.isEmpty() || surviving.contains(owners.getLast())) {
            parts.computeIfAbsent(owners.stream().filter(surviving::contains).toList(), _ -> new ArrayList<>()).add(element);
        }
        element.children().forEach(child -> collect(outline, child, owners, parts));
    }
}
