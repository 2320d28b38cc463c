package org.quorate.lesson;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.Cluster;
import org.quorate.model.Design;
import org.quorate.model.Intentions;
import org.quorate.model.Note;
import org.quorate.model.NvSet;
import org.quorate.model.Term;

/// Every element and option of a design: what counts as a change, and what can be locked. Where things stand on the canvas, and notes, are
/// nobody's concern.
record Contents(Map<Thing, Object> things) {

    private static final String INTENTION = "intention";

    /// @param kind as sentences call it
    record Thing(String kind, String name) {

        boolean isLocked(List<String> names) {
            return kind.equals(INTENTION) || names.contains(name);
        }

        @Override
        public String toString() {
            return kind.equals(INTENTION) ? name : (kind + " " + name).strip();
        }
    }

    static Contents of(Design design) {
        Map<Thing, Object> things = new LinkedHashMap<>();
        design.topology().elements().stream().filter(element -> !(element instanceof Note))
                .forEach(element -> things.put(new Thing(Term.of(element, design.topology()).one(), element.name()), element));
        Cluster cluster = design.topology().cluster();
        options(things, "totem option", cluster.corosync().totem());
        options(things, "quorum option", cluster.corosync().quorum());
        options(things, "property", values(cluster.properties()));
        options(things, "resource default", values(cluster.resourceDefaults()));
        options(things, "operation default", values(cluster.operationDefaults()));
        cluster.sbd().ifPresent(sbd -> things.put(new Thing("sbd", ""), sbd));
        things.put(new Thing("corosync", "links"), cluster.corosync().links());
        Intentions intentions = design.topology().intentions();
        things.put(new Thing(INTENTION, "the goal for node failures"), intentions.survive());
        things.put(new Thing(INTENTION, "the goal for failover time"), intentions.failOver());
        things.put(new Thing(INTENTION, "the goal for live migration"), intentions.liveMigration());
        things.put(new Thing(INTENTION, "the goal for site failover"), intentions.siteFailOver());
        return new Contents(things);
    }

    private static void options(Map<Thing, Object> into, String kind, Map<String, String> options) {
        options.forEach((name, value) -> into.put(new Thing(kind, name), value));
    }

    private static Map<String, String> values(List<NvSet> sets) {
        Map<String, String> values = new LinkedHashMap<>();
        sets.stream().flatMap(set -> set.pairs().stream())
                .forEach(pair -> NvSet.text(sets, pair.name()).ifPresent(value -> values.put(pair.name(), value)));
        return values;
    }

    /// What only one of them has, or both have differently.
    List<Thing> changedTo(Contents other) {
        Set<Thing> all = new LinkedHashSet<>(things.keySet());
        all.addAll(other.things.keySet());
        return all.stream()
                .filter(thing -> !Objects.equals(Optional.ofNullable(things.get(thing)), Optional.ofNullable(other.things.get(thing))))
                .toList();
    }
}
