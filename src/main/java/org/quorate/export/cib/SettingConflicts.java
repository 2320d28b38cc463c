package org.quorate.export.cib;

import static org.quorate.export.cib.XPaths.isOneOf;
import static org.quorate.export.cib.XPaths.where;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.cib.XmlElement;
import org.quorate.model.Constraint;

/// Finds the settings of operators that a cluster would lose if it got some XML. An export that shows no plan stops at them.
///
/// The results are XPaths without the leading `//`. Nothing is lost if none of them finds anything.
public final class SettingConflicts {

    /// The values that switch nothing, by setting. Any other spelling counts as a setting.
    private static final Map<String, List<String>> NEUTRAL = Map.of("target-role", List.of("Started"), "is-managed", List.of("true"));
    private static final List<String> OFF = List.of("false", "off");

    /// The elements that hold settings.
    enum Holder {
        PROPERTIES("cluster", Set.of("crm_config"), "crm_config", "", "cluster_property_set"),
        NODES("node", Set.of("node"), "nodes/node", "uname", "instance_attributes"),
        RESOURCES("resource", Set.of("primitive", "group", "clone", "master", "bundle", "template"), "resources//*", "id",
                "meta_attributes"),
        DEFAULTS("resource", Set.of("rsc_defaults"), "rsc_defaults", "", "meta_attributes");

        private final String kind;
        @SuppressWarnings("ImmutableEnumChecker")
        private final Set<String> tags;
        private final String path;
        /// The attribute that names such an element; empty if there is only one.
        private final String key;
        private final String set;

        Holder(String kind, Set<String> tags, String path, String key, String set) {
            this.kind = kind;
            this.tags = tags;
            this.path = path;
            this.key = key;
            this.set = set;
        }

        private List<XmlElement> in(XmlElement xml) {
            return xml.all().filter(element -> tags.contains(element.name())).toList();
        }

        private List<String> keys(List<XmlElement> elements) {
            return elements.stream().flatMap(element -> element.attribute(key).stream()).toList();
        }

        private List<String> values(XmlElement element, String setting) {
            return element.children().stream().filter(child -> child.name().equals(set)).flatMap(child -> child.children().stream())
                    .filter(pair -> setting.equals(pair.attributes().get("name"))).flatMap(pair -> pair.attribute("value").stream())
                    .toList();
        }

        private String pairs(String setting) {
            return set + "/nvpair" + where("name", setting);
        }
    }

    private SettingConflicts() {
    }

    /// For a merge, which changes only the values that the XML states.
    public static List<String> ofMerge(XmlElement xml) {
        List<String> paths = new ArrayList<>();
        for (Holder holder : Holder.values()) {
            for (XmlElement element : holder.in(xml)) {
                paths.addAll(otherValues(holder, element));
            }
        }
        for (XmlElement constraint : bansAndMoves(xml)) {
            paths.add("rsc_location%s[not(%s)]".formatted(where("id", constraint.attribute("id").orElseThrow()), isLike(constraint)));
        }
        return paths;
    }

    /// For a tool that replaces the resources and the nodes in the XML. It also has the conflicts of a merge.
    public static List<String> ofReplacedObjects(XmlElement xml) {
        List<String> paths = new ArrayList<>();
        for (Holder holder : List.of(Holder.NODES, Holder.RESOURCES)) {
            for (String isReplaced : XPaths.areAmong(holder.key, holder.keys(holder.in(xml)))) {
                paths.addAll(unstated(holder, "[" + isReplaced + "]", xml));
            }
        }
        return paths;
    }

    /// For a tool that replaces the whole configuration.
    public static List<String> ofReplacedConfiguration(XmlElement xml) {
        List<String> paths = ofMerge(xml);
        for (Holder holder : Holder.values()) {
            paths.addAll(unstated(holder, "", xml));
        }
        List<String> stated = Holder.RESOURCES.keys(bansAndMoves(xml));
        paths.add("rsc_location[starts-with(@id,%s)]%s".formatted(XPaths.literal(Constraint.COMMAND_PREFIX), noneOf("id", stated)));
        return paths;
    }

    /// Finds the settings that the XML does not state.
    ///
    /// @param predicate selects the holders that are replaced; empty for all
    static List<String> unstated(Holder holder, String predicate, XmlElement xml) {
        List<String> paths = new ArrayList<>();
        for (String setting : SettingList.of(holder.kind)) {
            List<XmlElement> stating = holder.in(xml).stream().filter(element -> !holder.values(element, setting).isEmpty()).toList();
            if (holder.key.isEmpty() && !stating.isEmpty()) {
                continue;
            }
            String isSwitched = "[not(" + isOneOf("value", NEUTRAL.getOrDefault(setting, OFF)) + ")]";
            // A neutral value matters if it overrules one that the resource would inherit.
            String matters = holder == Holder.RESOURCES ? "[ancestor::*/%1$s|//rsc_defaults/%1$s]".formatted(holder.pairs(setting)
                    + isSwitched) : isSwitched;
            paths.add(holder.path + predicate + noneOf(holder.key, holder.keys(stating)) + "/" + holder.pairs(setting) + matters);
        }
        return paths;
    }

    /// A value of a member also overrules that of its group or clone.
    private static List<String> otherValues(Holder holder, XmlElement element) {
        List<String> paths = new ArrayList<>();
        String owner = holder.path + element.attribute(holder.key).map(name -> where(holder.key, name)).orElse("");
        for (String setting : SettingList.of(holder.kind)) {
            List<String> values = holder.values(element, setting);
            if (!values.isEmpty()) {
                String nearest = holder == Holder.RESOURCES ? "/ancestor-or-self::*[" + holder.pairs(setting) + "][1]" : "";
                paths.add(owner + nearest + "/" + holder.pairs(setting) + "[not(" + isOneOf("value", values) + ")]");
            }
        }
        return paths;
    }

    private static String noneOf(String attribute, List<String> names) {
        return names.isEmpty() ? "" : "[not(" + String.join(" or ", XPaths.areAmong(attribute, names)) + ")]";
    }

    private static List<XmlElement> bansAndMoves(XmlElement xml) {
        return xml.all().filter(element -> element.name().equals("rsc_location"))
                .filter(element -> element.attribute("id").orElse("").startsWith(Constraint.COMMAND_PREFIX)).toList();
    }

    /// Returns the condition that an element has these attributes and children, whichever ids they have.
    private static String isLike(XmlElement element) {
        List<String> conditions = new ArrayList<>(List.of("count(*)=" + element.children().size()));
        element.attributes().forEach((name, value) -> {
            if (!name.equals("id")) {
                conditions.add(isOneOf(name, List.of(value)));
            }
        });
        element.children().forEach(child -> conditions.add(child.name() + "[" + isLike(child) + "]"));
        return String.join(" and ", conditions);
    }
}
