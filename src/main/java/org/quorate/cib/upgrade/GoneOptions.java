package org.quorate.cib.upgrade;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cib.XmlElement;

/// Syntax that schema 4.0 does not know.
///
/// Source: xml/upgrade-3.10-0.xsl, xml/upgrade-3.10-1.xsl, xml/upgrade-3.10-4.xsl
final class GoneOptions implements Rewriting.Step {

    private final Rewriting rewriting;

    GoneOptions(Rewriting rewriting) {
        this.rewriting = rewriting;
    }

    @Override
    public List<XmlElement> apply(XmlElement element, Rewriting.Place place) {
        return switch (element.name()) {
            case "nvpair" -> pair(element, place);
            case "date_spec" -> List.of(date(element, place));
            case "fencing-level" -> element.attribute("index").filter(index -> index.matches("0*[1-9]\\d+")).isPresent()
                    ? dropped(element, place, "Fencing level " + element.attribute("index").orElse(""), "the highest level is 9. Use a lower index") : List.of(element);
            default -> List.of(element);
        };
    }

    private XmlElement date(XmlElement date, Rewriting.Place place) {
        if (!date.attributes().containsKey("moon")) {
            return date;
        }
        rewriting.lose(date, place, "The moon phase is omitted from a date specification: Pacemaker 3.0 does not support it. Specify the days instead.");
        return rewriting.without(date, "moon");
    }

    private List<XmlElement> pair(XmlElement pair, Rewriting.Place place) {
        XmlElement meant = pair.attribute("id-ref").flatMap(rewriting::pair).orElse(pair);
        String name = pair.attribute("name").or(() -> meant.attribute("name")).orElse("");
        if (meant.attribute("value").isEmpty() && (meant != pair || pair.attribute("id-ref").isEmpty())) {
            return dropped(pair, place, name, "it has no value");
        }
        return List.of(withOwnName(pair, meant, place));
    }

    /// the value of another pair under another name
    private XmlElement withOwnName(XmlElement pair, XmlElement meant, Rewriting.Place place) {
        Optional<String> name = pair.attribute("name").filter(_ -> meant != pair);
        if (name.isEmpty()) {
            return pair;
        }
        rewriting.tell(pair, place, name.get() + " is written with its own value: Pacemaker 3.0 cannot share a value between different names.");
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", rewriting.newId(pair.attribute("id-ref").orElse("") + "-" + name.get().replaceAll("[^A-Za-z0-9_.-]", "")));
        attributes.put("name", name.get());
        attributes.put("value", meant.attribute("value").orElse(""));
        return new XmlElement("nvpair", attributes, List.of());
    }

    private List<XmlElement> dropped(XmlElement element, Rewriting.Place place, String what, String why) {
        rewriting.lose(element, place, "%s is omitted: %s.".formatted(what, why));
        return List.of();
    }
}
