package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.cib.CibIds;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.pcs.command.PcsLimits;
import org.quorate.export.pcs.command.PropertySteps;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.ClusterNode;
import org.quorate.model.NvSet;

/// Changes of properties, defaults and node attributes. pcs changes the values of a set without a condition; other sets are written as XML.
final class SettingChanges {
    private static final String CONDITIONS = "this attribute set";

    private final Side before;
    private final Side after;

    SettingChanges(Side before, Side after) {
        this.before = before;
        this.after = after;
    }

    /// @param excluded the properties that need no step here
    List<Step> properties(Set<String> excluded) {
        List<NvSet> old = without(excluded, before.topology().cluster().properties());
        List<NvSet> now = without(excluded, after.topology().cluster().properties());
        PacemakerVersion version = Facts.of(after.topology()).version();
        if (!arePlain(old, now)) {
            return written("crm_config", excluded);
        }
        Map<String, String> unsaid = new LinkedHashMap<>();
        Stream.concat(old.stream(), now.stream()).flatMap(set -> set.pairs().stream())
                .forEach(pair -> PropertySteps.limit(pair, version).ifPresent(reason -> unsaid.put(pair.name(), reason)));
        List<Step> steps = new ArrayList<>();
        add(steps, List.of("property", "set"), ValueWords.pairs(old, now, unsaid.keySet()));
        unsaid.forEach((name, reason) -> steps.addAll(pairs("crm_config", only(name, before), only(name, after), reason)));
        return steps;
    }

    private static List<NvSet> without(Set<String> names, List<NvSet> sets) {
        return sets.stream().map(set -> set.withPairs(set.pairs().stream().filter(pair -> !names.contains(pair.name())).toList())).toList();
    }

    private static XmlElement without(Set<String> names, XmlElement set) {
        return new XmlElement(set.name(), set.attributes(),
                set.children().stream().filter(pair -> !names.contains(pair.attribute("name").orElse(""))).toList());
    }

    List<Step> resourceDefaults() {
        return sets("rsc_defaults", before.topology().cluster().resourceDefaults(), after.topology().cluster().resourceDefaults(),
                List.of("resource", "defaults", "update"));
    }

    List<Step> operationDefaults() {
        return sets("op_defaults", before.topology().cluster().operationDefaults(), after.topology().cluster().operationDefaults(),
                List.of("resource", "op", "defaults", "update"));
    }

    /// the set of properties with one of them
    private static XmlElement only(String name, Side side) {
        XmlElement set = side.section("crm_config").children().stream().findFirst()
                .orElseGet(() -> new XmlElement("cluster_property_set", Map.of("id", CibIds.PROPERTIES), List.of()));
        return new XmlElement(set.name(), set.attributes(),
                set.children().stream().filter(pair -> pair.attribute("name").equals(Optional.of(name))).toList());
    }

    private static boolean arePlain(List<NvSet> old, List<NvSet> now) {
        return old.size() <= 1 && now.size() <= 1 && Stream.concat(old.stream(), now.stream()).allMatch(SettingChanges::isPlain);
    }

    private List<Step> sets(String section, List<NvSet> old, List<NvSet> now, List<String> command) {
        if (arePlain(old, now)) {
            List<String> pairs = ValueWords.pairs(old, now);
            return pairs.isEmpty() ? List.of() : unsaid(section).isPresent() ? written(section, Set.of()) : List.of(say(command, pairs));
        }
        return written(section, Set.of());
    }

    private static boolean isPlain(NvSet set) {
        return PcsLimits.set(new NvSet(Optional.empty(), set.reference(), set.score(), set.rule(), set.pairs(), set.foreign()), "values")
                .isEmpty();
    }

    /// what pcs has no words for among the changed sets
    private Optional<String> unsaid(String section) {
        return Stream.of(before, after).flatMap(side -> side.plan().parts().stream()).filter(part -> part.section().equals(section))
                .flatMap(part -> part.steps().stream())
                .flatMap(step -> step instanceof Step.Insert insert ? Stream.of(insert.reason()) : Stream.empty()).findFirst();
    }

    /// each set that differs, as XML
    private List<Step> written(String section, Set<String> excluded) {
        Map<String, XmlElement> old = byId(before.section(section));
        Map<String, XmlElement> now = byId(after.section(section));
        String reason = unsaid(section).orElse(CONDITIONS);
        List<Step> steps = new ArrayList<>();
        old.forEach((id, set) -> {
            if (!now.containsKey(id)) {
                steps.add(new Step.Drop(section, xml(new XmlElement(set.name(), Map.of("id", id), List.of())), reason, List.of()));
            }
        });
        now.forEach((id, set) -> {
            XmlElement was = old.get(id);
            if (was == null) {
                steps.add(new Step.Insert(section, xml(set), reason, List.of()));
            } else if (!ConfigurationValues.of(section, was).equals(ConfigurationValues.of(section, set))) {
                steps.addAll(section.equals("crm_config") ? pairs(section, without(excluded, was), without(excluded, set), reason)
                        : List.of(new Step.Replace(section, xml(set), reason, List.of())));
            }
        });
        return steps;
    }

    /// The cluster has properties of its own in the same set, which stay.
    private static List<Step> pairs(String section, XmlElement was, XmlElement is, String reason) {
        Map<String, XmlElement> old = byName(was);
        Map<String, XmlElement> now = byName(is);
        List<XmlElement> changed = new ArrayList<>();
        now.forEach((name, pair) -> {
            XmlElement known = old.get(name);
            if (known == null || !Objects.equals(known.attributes().get("value"), pair.attributes().get("value"))) {
                Map<String, String> attributes = new LinkedHashMap<>(pair.attributes());
                Optional.ofNullable(known).flatMap(each -> each.attribute("id")).ifPresent(id -> attributes.put("id", id));
                changed.add(new XmlElement(pair.name(), attributes, pair.children()));
            }
        });
        List<Step> steps = new ArrayList<>();
        old.forEach((name, pair) -> {
            if (!now.containsKey(name)) {
                steps.add(new Step.Drop(section, xml(new XmlElement("nvpair", Map.of("id", pair.attribute("id").orElse("")), List.of())),
                        reason, List.of()));
            }
        });
        if (!changed.isEmpty()) {
            steps.add(new Step.Insert(section, xml(new XmlElement(is.name(), is.attributes(), changed)), reason, List.of()));
        }
        return steps;
    }

    private static Map<String, XmlElement> byName(XmlElement set) {
        return set.children().stream().filter(child -> child.name().equals("nvpair"))
                .collect(
                        Collectors.toMap(pair -> pair.attribute("name").orElse(""), pair -> pair, (first, _) -> first, LinkedHashMap::new));
    }

    private static Map<String, XmlElement> byId(XmlElement section) {
        return section.children().stream()
                .collect(Collectors.toMap(set -> set.attribute("id").orElse(""), set -> set, (first, _) -> first, LinkedHashMap::new));
    }

    private static String xml(XmlElement element) {
        return XmlText.of(element).stripTrailing();
    }

    /// Attributes and utilization of cluster nodes, and entries of others.
    List<Step> nodes() {
        Map<String, XmlElement> old = byNode(before.section("nodes"));
        List<Step> steps = new ArrayList<>();
        byNode(after.section("nodes")).forEach((name, node) -> {
            XmlElement was = old.remove(name);
            XmlElement known = was == null ? new XmlElement("node", node.attributes(), List.of()) : was;
            if (ConfigurationValues.of("nodes", known).equals(ConfigurationValues.of("nodes", node))) {
                return;
            }
            Optional<ClusterNode> is = after.topology().named(ClusterNode.class, name);
            List<NvSet> attributes = before.topology().named(ClusterNode.class, name).map(ClusterNode::attributes).orElse(List.of());
            List<NvSet> utilization = before.topology().named(ClusterNode.class, name).map(ClusterNode::utilization).orElse(List.of());
            boolean said = is.isPresent() && Stream.of(attributes, utilization, is.get().attributes(), is.get().utilization())
                    .allMatch(sets -> sets.size() <= 1 && sets.stream().allMatch(SettingChanges::isPlain))
                    && PcsLimits.utilization(is.get().utilization()).isEmpty() && PcsLimits.utilization(utilization).isEmpty();
            if (said) {
                add(steps, List.of("node", "attribute", name), ValueWords.pairs(attributes, is.get().attributes()));
                add(steps, List.of("node", "utilization", name), ValueWords.pairs(utilization, is.get().utilization()));
            } else {
                String reason = is.isPresent() ? CONDITIONS : "a remote or guest node that has no entry yet";
                steps.add(was == null ? new Step.Insert("nodes", xml(node), reason, List.of())
                        : new Step.Replace("nodes", xml(node), reason, List.of()));
            }
        });
        old.values().stream().filter(node -> node.attribute("type").equals(Optional.of("remote")) && !node.children().isEmpty())
                .forEach(node -> steps
                        .add(new Step.Drop("nodes", xml(new XmlElement("node", Map.of("id", node.attribute("id").orElse("")), List.of())),
                                "the entry of a remote or guest node", List.of())));
        return steps;
    }

    private static Map<String, XmlElement> byNode(XmlElement section) {
        return section.children().stream().collect(
                Collectors.toMap(node -> node.attribute("uname").orElse(""), node -> node, (first, _) -> first, LinkedHashMap::new));
    }

    private static void add(List<Step> steps, List<String> command, List<String> pairs) {
        if (!pairs.isEmpty()) {
            steps.add(say(command, pairs));
        }
    }

    private static Step say(List<String> command, List<String> pairs) {
        return new Step.Say(Stream.concat(command.stream(), pairs.stream()).toList(), List.of());
    }
}
