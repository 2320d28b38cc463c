package org.quorate.compose.copying;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.InnerIds;
import org.quorate.model.Topology;
import org.quorate.text.Identifiers;

/// Gives free ids to the preserved XML of copies. An export generates the ids of their other parts.
final class PreservedIds {

    /// An id, except in the elements where `id` is a reference.
    private static final Pattern DEFINITION = Pattern.compile("(<(?!resource_ref|obj_ref|role\\s)[^<>]*?\\sid=[\"'])([^\"']+)");

    private final Set<String> taken = new HashSet<>();

    PreservedIds(Topology into) {
        for (Record part : Components.records(into.configuration())) {
            InnerIds.id(part).ifPresent(taken::add);
            InnerIds.preservedXml(part).ifPresent(xml -> DEFINITION.matcher(xml).results().forEach(found -> taken.add(found.group(2))));
            if (part instanceof Element object) {
                taken.add(object.name());
            }
        }
    }

    /// Returns all ids that the design stores, so that no copy gets one as its name.
    List<String> taken() {
        return List.copyOf(taken);
    }

    Topology freeIn(Topology copies) {
        return copies.withParts(part -> InnerIds.preservedXml(part).map(xml -> withFreeIds(part, xml)).orElse(part));
    }

    private Object withFreeIds(Object part, String xml) {
        return Components.with((Record) part, "xml", DEFINITION.matcher(xml).replaceAll(this::withFreeId));
    }

    private String withFreeId(MatchResult definition) {
        return Matcher.quoteReplacement(definition.group(1) + Identifiers.unique(definition.group(2), 2, taken::add));
    }
}
