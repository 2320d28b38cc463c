package org.quorate.cib.upgrade;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cib.XmlElement;

/// The names of roles and limits that promotable clones have since Pacemaker 2.1, or those of the roles until then.
///
/// Source: Pacemaker 2.1.0 release notes; the old names are deprecated
final class RoleWords implements Rewriting.Step {

    private static final Map<String, String> CURRENT = Map.of("Master", "Promoted", "Slave", "Unpromoted");
    private static final Map<String, String> FORMER = Map.of("Promoted", "Master", "Unpromoted", "Slave");
    private static final Map<String, String> LIMITS = Map.of("master-max", "promoted-max", "master-node-max", "promoted-node-max");
    private static final List<String> ATTRIBUTES = List.of("role", "rsc-role", "with-rsc-role");

    private final Rewriting rewriting;
    private final Map<String, String> roles;
    private final Map<String, String> limits;

    private RoleWords(Rewriting rewriting, Map<String, String> roles, Map<String, String> limits) {
        this.rewriting = rewriting;
        this.roles = roles;
        this.limits = limits;
    }

    static RoleWords current(Rewriting rewriting) {
        return new RoleWords(rewriting, CURRENT, LIMITS);
    }

    /// The limits have had their present names since Pacemaker 2.0.
    static RoleWords former(Rewriting rewriting) {
        return new RoleWords(rewriting, FORMER, Map.of());
    }

    /// Only where a schema lists the roles. It takes any text in rules and in pairs.
    static Rewriting.Step formerWhereListed(Rewriting rewriting) {
        RoleWords former = former(rewriting);
        return (element, place) -> element.name().equals("rule") || element.name().equals("nvpair") ? List.of(element)
                : former.apply(element, place);
    }

    @Override
    public List<XmlElement> apply(XmlElement element, Rewriting.Place place) {
        if (element.name().equals("nvpair") && place.isIn("meta_attributes")) {
            return List.of(pair(element, place));
        }
        XmlElement changed = element;
        for (String attribute : ATTRIBUTES) {
            String role = element.attributes().getOrDefault(attribute, "");
            if (roles.containsKey(role)) {
                changed = rewriting.with(changed, attribute, told(element, place, role));
            }
        }
        return List.of(changed);
    }

    private XmlElement pair(XmlElement pair, Rewriting.Place place) {
        String name = pair.attribute("name").orElse("");
        String value = pair.attribute("value").orElse("");
        if (name.equals("target-role") && roles.containsKey(value)) {
            return rewriting.with(pair, "value", told(pair, place, value));
        }
        boolean taken = place.parent().children().stream().anyMatch(other -> other.attribute("name").equals(Optional.ofNullable(limits.get(name))));
        if (!limits.containsKey(name) || taken || !place.isIn("meta_attributes", "clone|master|rsc_defaults")) {
            return pair;
        }
        String current = limits.getOrDefault(name, name);
        rewriting.tell(pair, place, "%s is written as %s.".formatted(name, current));
        return rewriting.with(pair, "name", current);
    }

    private String told(XmlElement element, Rewriting.Place place, String role) {
        String current = roles.getOrDefault(role, role);
        rewriting.tell(element, place, "The role %s is written as %s.".formatted(role, current));
        return current;
    }
}
