package org.quorate.importing.pcs.command;

import java.util.List;
import java.util.Map;

/// Implements `resource defaults` and `resource op defaults`.
final class Defaults {

    private Defaults() {
    }

    static void change(ClusterState state, String sectionName, Arguments words) {
        if (!words.hasMore()) {
            return;
        }
        Element section = state.configure(sectionName);
        if (!words.take("set")) {
            words.take("update");
            updateOnlySet(state, section, words.pairs());
        } else if (words.take("create")) {
            Map<String, String> options = words.pairs();
            Element set = newSet(state, section, Arguments.extract(options, "id")).set(options);
            words.take("meta");
            Map<String, String> values = words.pairs();
            if (words.take("rule")) {
                set.add("rule").set("boolean-op", "and").set("score", "INFINITY").fill(words.rule());
            }
            set.updatePairs(values);
        } else if (words.take("update")) {
            Element set = existingSet(section, words.next("the id of a set"));
            words.expect("meta");
            set.updatePairs(words.pairs());
        } else {
            Refusal.unless(words.take("remove|delete"), "pcs expects create, update or remove after 'set'");
            words.names("the id of a set").forEach(id -> existingSet(section, id).remove());
        }
    }

    private static void updateOnlySet(ClusterState state, Element section, Map<String, String> values) {
        List<Element> sets = section.children();
        Refusal.unless(sets.size() <= 1, "there are several sets of defaults (use 'defaults set update')");
        if (!sets.isEmpty()) {
            sets.getFirst().updatePairs(values);
        } else if (!values.values().stream().allMatch(String::isEmpty)) {
            newSet(state, section, "").updatePairs(values);
        }
    }

    private static Element newSet(ClusterState state, Element section, String id) {
        return state.cib().identifyInternally(section.add("meta_attributes"), id, section.name() + "-meta_attributes");
    }

    private static Element existingSet(Element section, String id) {
        return section.find("id", id).orElseThrow(() -> new Refusal("no earlier command creates the set %s", id));
    }
}
