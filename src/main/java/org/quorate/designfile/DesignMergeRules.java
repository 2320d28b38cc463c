package org.quorate.designfile;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.designfile.yaml.ListRules;
import org.quorate.designfile.yaml.MergePath;
import org.quorate.designfile.yaml.MergeRules;

/// Describes the lists of a design file for merging. Objects with an id need no entry here.
final class DesignMergeRules implements MergeRules {

    /// The keys that identify an item, by the key of its list. In any other list, items are matched by similarity, and two additions
    /// of mappings conflict.
    private static final Map<String, List<String>> IDENTITIES = Map.ofEntries(
            Map.entry("goals", List.of("services")),
            Map.entry("waivers", List.of("rule", "object", "failure")),
            Map.entry("outside", List.of("task")),
            Map.entry("scenarios", List.of("scenario")),
            Map.entry("ports", List.of("network", "port", "range")),
            Map.entry("supplies", List.of("source")),
            Map.entry("luns", List.of("name")),
            Map.entry("links", List.of("number")),
            Map.entry("subsystems", List.of("name")),
            Map.entry("sections", List.of("path")),
            Map.entry("operations", List.of("name", "role")),
            Map.entry("list", List.of("name", "role")),
            Map.entry("replicas", List.of("node")),
            Map.entry("mappings", List.of("targetDir")),
            Map.entry("values", List.of("name")),
            Map.entry("attributes", List.of("name")),
            Map.entry("expressions", List.of("attribute", "date", "operationName", "resourceAgent")),
            Map.entry("permissions", List.of("xpath", "reference", "objectType", "attribute")),
            Map.entry("recipients", List.of("value")),
            Map.entry("elements", List.of("index")));

    /// A reason or date that was written for one risk must not accept another.
    private static final Set<String> BOUND_TO_IDENTITY = Set.of("waivers");

    /// The lists in [#IDENTITIES] whose order has a meaning.
    private static final Set<String> ORDERED = Set.of("permissions");

    private static final Set<String> INDEXED = Set.of("addresses", "steps", "at", "size");
    /// Mappings whose values are indexed lists.
    private static final Set<String> HOLDERS_OF_INDEXED = Set.of("lanes", "bends");

    /// Besides the sections of the file and their lists.
    private static final Set<String> OMITTED_IF_EMPTY = Set.of("meta", "parameters", "properties", "resourceDefaults", "operationDefaults",
            "attributes", "utilization", "options", "totem", "quorum", "severities", "ports", "supplies", "luns", "members");

    @Override
    public ListRules listAt(MergePath path) {
        List<String> steps = path.steps();
        if (steps.size() > 1 && HOLDERS_OF_INDEXED.contains(steps.get(steps.size() - 2))) {
            return new ListRules(List.of(), true, false, true);
        }
        String key = steps.getLast();
        List<String> identity = IDENTITIES.getOrDefault(key, List.of());
        boolean isOrdered = identity.isEmpty() || ORDERED.contains(key);
        return new ListRules(identity, INDEXED.contains(key), BOUND_TO_IDENTITY.contains(key), isOrdered);
    }

    @Override
    public boolean isOmittedIfEmpty(MergePath path, boolean isList) {
        List<String> steps = path.steps();
        return steps.size() == 1 || steps.size() == 2 && isList || !steps.isEmpty() && OMITTED_IF_EMPTY.contains(steps.getLast());
    }
}
