package org.quorate.cib.upgrade;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cib.XmlElement;
import org.quorate.model.OptionHistory;
import org.quorate.model.OptionHistory.Entry;
import org.quorate.model.OptionHistory.Kind;

/// Renames or omits the options that a Pacemaker version lacks, by the [OptionHistory].
record VersionedOptions(Rewriting rewriting, OptionHistory.Version version) implements Rewriting.Step {

    @Override
    public List<XmlElement> apply(XmlElement element, Rewriting.Place place) {
        return switch (element.name()) {
            case "nvpair" -> pair(element, place).stream().toList();
            case "op" -> List.of(attributes(Kind.OPERATION, element, place));
            case "rsc_colocation" -> List.of(attributes(Kind.COLOCATION, element, place));
            default -> List.of(element);
        };
    }

    private XmlElement attributes(Kind kind, XmlElement element, Rewriting.Place place) {
        XmlElement result = element;
        for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
            if (omits(kind, attribute.getKey(), attribute.getValue(), element, place)) {
                result = rewriting.without(result, attribute.getKey());
            }
        }
        return result;
    }

    private Optional<XmlElement> pair(XmlElement pair, Rewriting.Place place) {
        XmlElement meant = pair.attribute("id-ref").flatMap(rewriting::pair).orElse(pair);
        String name = pair.attribute("name").or(() -> meant.attribute("name")).orElse("");
        String value = meant.attribute("value").orElse("");
        Kind kind = kind(place);
        for (Entry entry : OptionHistory.entries(kind, name, value)) {
            if (entry.equivalent().isPresent() && entry.mayBeMissingIn(version) && !isSet(entry.equivalent().get(), place)) {
                return pair.attribute("id-ref").isPresent() ? Optional.of(pair) : pair(renamed(pair, entry, place), place);
            }
        }
        return omits(kind, name, value, pair, place) ? Optional.empty() : Optional.of(pair);
    }

    private XmlElement renamed(XmlElement pair, Entry entry, Rewriting.Place place) {
        String equivalent = entry.equivalent().orElseThrow();
        rewriting.tell(pair, place, "%s is written as %s.".formatted(entry.setting(pair.attribute("value").orElse("")),
                entry.isOtherName() ? equivalent : entry.setting(equivalent)));
        return rewriting.with(pair, entry.isOtherName() ? "name" : "value", equivalent);
    }

    /// Reports the omission of a setting if the version lacks it.
    private boolean omits(Kind kind, String name, String value, XmlElement element, Rewriting.Place place) {
        Optional<Entry> missing = OptionHistory.missingIn(version, kind, name, value);
        missing.ifPresent(entry -> rewriting.lose(element, place, "%s is omitted: Pacemaker %s does not support it."
                .formatted(entry.setting(value), version)));
        return missing.isPresent();
    }

    private static boolean isSet(String property, Rewriting.Place place) {
        return place.ancestors().stream().filter(each -> each.name().equals("crm_config")).flatMap(XmlElement::all)
                .anyMatch(pair -> property.equals(pair.attributes().get("name")));
    }

    private static Kind kind(Rewriting.Place place) {
        if (place.isIn("meta_attributes")) {
            return place.isIn("meta_attributes", "op|op_defaults") ? Kind.OPERATION : Kind.META;
        }
        return place.isIn("cluster_property_set") ? Kind.PROPERTY : Kind.PARAMETER;
    }
}
