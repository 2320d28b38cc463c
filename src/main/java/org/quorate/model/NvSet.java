package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A set of name/value pairs: instance attributes, meta attributes, utilization, cluster properties, defaults.
///
/// @param id        the CIB id where it is not the one that an exporter would make
/// @param reference the CIB id of a set elsewhere that this one stands for (`id-ref`); it has nothing of its own then
/// @param score     which set comes first when several have the same name; empty: 0
/// @param rule      when the set applies; empty: always
public record NvSet(Optional<String> id, Optional<String> reference, Optional<String> score, Optional<CibRule> rule, List<Nv> pairs,
                    Foreign foreign) {

    public NvSet {
        pairs = List.copyOf(pairs);
    }

    public static NvSet of(List<Nv> pairs) {
        return new NvSet(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), pairs, Foreign.NONE);
    }

    /// A set that stands for another one.
    public static NvSet referringTo(String id) {
        return new NvSet(Optional.empty(), Optional.of(id), Optional.empty(), Optional.empty(), List.of(), Foreign.NONE);
    }

    public static NvSet of(Nv... pairs) {
        return of(List.of(pairs));
    }

    public NvSet withPairs(List<Nv> newPairs) {
        return new NvSet(id, reference, score, rule, newPairs, foreign);
    }

    public Optional<Nv> pair(String name) {
        return Optional.ofNullable(find(name));
    }

    /// Asked more often than anything else, so without a stream.
    private @Nullable Nv find(String name) {
        for (int i = 0, count = pairs.size(); i < count; i++) {
            Nv pair = pairs.get(i);
            if (pair.name().equals(name)) {
                return pair;
            }
        }
        return null;
    }

    /// The text that the first of the sets without a rule gives to a name. Sets with a rule depend on the time or the
    /// node and are left to those who can judge that.
    public static Optional<String> text(List<NvSet> sets, String name) {
        Nv first = null;
        long rank = Long.MIN_VALUE;
        for (NvSet set : sets) {
            Nv pair = set.isUnconditional() ? set.find(name) : null;
            if (pair != null && (first == null || set.rank() > rank)) {
                first = pair;
                rank = set.rank();
            }
        }
        return first == null ? Optional.empty() : first.text();
    }

    /// The value that counts among the sets without a rule. Of several that tie, it is the last.
    public static Optional<Value> value(List<NvSet> sets, String name) {
        return holders(sets, name).reversed().stream().findFirst().flatMap(at -> sets.get(at).pair(name)).map(Nv::value);
    }

    /// Whether any set, with or without a rule, has the name.
    public static boolean names(List<NvSet> sets, String name) {
        for (NvSet set : sets) {
            if (set.find(name) != null) {
                return true;
            }
        }
        return false;
    }

    /// The sets with one name set to a text (in the sets that say what it is, else in the first unconditional one, made when there is none), or removed when
    /// the text is empty; a set that becomes empty that way goes too unless it carries something foreign.
    public static List<NvSet> with(List<NvSet> sets, String name, Optional<Value> value) {
        return NvSetEdit.with(sets, name, value);
    }

    /// The places of the sets without a rule that have a name and the highest score; before them all comes the set of that id that pcs and
    /// crmsh write cluster properties to.
    ///
    /// Source: lib/pengine/rules.c (`sort_pairs`)
    public static List<Integer> holders(List<NvSet> sets, String name) {
        List<Integer> having = IntStream.range(0, sets.size()).filter(at -> sets.get(at).isUnconditional() && sets.get(at).find(name) != null).boxed().toList();
        long best = having.stream().mapToLong(at -> sets.get(at).rank()).max().orElse(0);
        return having.stream().filter(at -> sets.get(at).rank() == best).toList();
    }

    /// Returns the names to which several sets of the highest score give different values.
    public static List<String> ties(List<NvSet> sets) {
        return sets.size() < 2 ? List.of() : sets.stream().flatMap(set -> set.pairs().stream()).map(Nv::name).distinct()
                .filter(name -> holders(sets, name).stream().flatMap(at -> sets.get(at).pair(name).stream())
                        .map(Nv::value).distinct().count() > 1).toList();
    }

    /// Returns the sets without the values that lose a tie. Pacemaker 2.1.5 takes the last.
    ///
    /// Source: lib/pengine/rules.c (`make_pairs`, `sort_pairs`); crm_simulate
    static List<NvSet> decided(List<NvSet> sets) {
        List<NvSet> decided = new ArrayList<>(sets);
        for (String name : ties(sets)) {
            holders(sets, name).reversed().stream().skip(1)
                    .forEach(at -> decided.set(at, decided.get(at).withValue(name, Optional.empty())));
        }
        return List.copyOf(decided);
    }

    /// Returns the sets that a component of a record lists; none for other components.
    public static List<NvSet> listed(Object component) {
        return component instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof NvSet
                ? list.stream().map(NvSet.class::cast).toList() : List.of();
    }

    /// Sets or removes one name.
    public NvSet withValue(String name, Optional<Value> value) {
        return NvSetEdit.changed(this, name, value);
    }

    public NvSet withScore(Optional<String> newScore) {
        return new NvSet(id, reference, newScore, rule, pairs, foreign);
    }

    private boolean isUnconditional() {
        return rule.isEmpty() && reference.isEmpty();
    }

    /// Of several sets with the same name, the one with the highest rank counts.
    public long rank() {
        return id.filter("cib-bootstrap-options"::equals).isPresent() ? Long.MAX_VALUE : score.map(text -> (long) new Score(text).orZero()).orElse(0L);
    }

    public NvSet withId(Optional<String> newId) {
        return new NvSet(newId, reference, score, rule, pairs, foreign);
    }

    public NvSet withRule(Optional<CibRule> newRule) {
        return new NvSet(id, reference, score, newRule, pairs, foreign);
    }
}
