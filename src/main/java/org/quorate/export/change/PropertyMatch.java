package org.quorate.export.change;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.ParameterType;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.analysis.values.Durations;
import org.quorate.cib.CibIds;
import org.quorate.model.Cluster;
import org.quorate.model.Deprecation;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory;
import org.quorate.model.OptionHistory.Kind;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// One cluster property that two configurations write differently, under any of its names.
///
/// The guarded script has the same comparison in `history.py`.
///
/// @param names   all names of the property; the one that wins is first
/// @param before  the pairs of the earlier configuration, in the same order
/// @param after   those of the later one
/// @param isSame  whether both have the same meaning
/// @param version of the cluster that the change is applied to
public record PropertyMatch(List<String> names, List<Nv> before, List<Nv> after, boolean isSame, PacemakerVersion version) {

    public PropertyMatch {
        names = List.copyOf(names);
        before = List.copyOf(before);
        after = List.copyOf(after);
    }

    /// Matches the properties of the main set. Those that another set also has, or that a side's version lacks, are left out.
    public static List<PropertyMatch> between(Topology before, Topology after) {
        if (before.cluster().properties().equals(after.cluster().properties())) {
            return List.of();
        }
        Configuration old = Configuration.of(before);
        Configuration now = Configuration.of(after);
        Set<List<String>> properties = new LinkedHashSet<>();
        now.mainPairs().forEach(pair -> properties.add(OptionHistory.spellings(pair.name())));
        old.mainPairs().forEach(pair -> properties.add(OptionHistory.spellings(pair.name())));
        PacemakerVersion version = old.running().orElse(now.version());
        List<PropertyMatch> matches = new ArrayList<>();
        for (List<String> names : properties) {
            List<Nv> oldPairs = old.pairs(names);
            List<Nv> newPairs = now.pairs(names);
            if (!oldPairs.equals(newPairs) && old.isPlain(names) && now.isPlain(names)) {
                matches.add(new PropertyMatch(names, oldPairs, newPairs, haveSameMeaning(old, oldPairs, now, newPairs), version));
            }
        }
        return matches;
    }

    /// Returns the earlier configuration in the words of the later one, so that only changes of meaning remain.
    static Topology inWordsOf(Topology after, Topology before) {
        List<NvSet> sets = before.cluster().properties();
        for (PropertyMatch match : between(before, after)) {
            boolean isAddedOrRemoved = !match.isSame && (match.before.isEmpty() || match.after.isEmpty());
            if (!isAddedOrRemoved) {
                sets = match.respelled(sets);
            }
        }
        return before.withCluster(before.cluster().withProperties(sets));
    }

    /// Returns the later configuration as a script leaves it: unchanged properties keep their form, and changed ones get the current name.
    public static Topology asApplied(Topology before, Topology after) {
        List<NvSet> sets = after.cluster().properties();
        for (PropertyMatch match : between(before, after)) {
            if (match.isSame) {
                sets = match.reversed().respelled(sets);
            } else if (match.names.size() > 1) {
                sets = withCurrentName(sets, match);
            }
        }
        return sets.equals(after.cluster().properties()) ? after : after.withCluster(after.cluster().withProperties(sets));
    }

    private PropertyMatch reversed() {
        return new PropertyMatch(names, /* before= */ after, /* after= */ before, isSame, version);
    }

    private static List<NvSet> withCurrentName(List<NvSet> sets, PropertyMatch match) {
        String older = match.names.getLast();
        return NvSet.names(sets, older) ? Deprecation.replaced(match.version, Kind.PROPERTY, sets, older) : sets;
    }

    private List<NvSet> respelled(List<NvSet> sets) {
        List<NvSet> result = sets;
        for (Nv pair : after) {
            Value value = !isSame && pair.equals(after.getFirst()) ? before.getFirst().value() : pair.value();
            result = NvSet.with(result, pair.name(), Optional.of(value));
        }
        for (Nv pair : before) {
            if (after.stream().map(Nv::name).noneMatch(pair.name()::equals)) {
                result = NvSet.with(result, pair.name(), Optional.empty());
            }
        }
        return result;
    }

    private static boolean haveSameMeaning(Configuration old, List<Nv> oldPairs, Configuration now, List<Nv> newPairs) {
        if (oldPairs.isEmpty()) {
            return old.impliesWithout(newPairs.getFirst());
        }
        if (newPairs.isEmpty()) {
            return now.impliesWithout(oldPairs.getFirst());
        }
        return meaning(oldPairs.getFirst()).equals(meaning(newPairs.getFirst()));
    }

    private static Value meaning(Nv pair) {
        boolean isTime = OptionCatalogue.CLUSTER_PROPERTIES.find(pair.name()).filter(each -> each.type() == ParameterType.TIME).isPresent();
        Optional<Long> millis = pair.text().filter(_ -> isTime).flatMap(Durations::timeout);
        return millis.<Value>map(number -> Value.of(number + "ms")).orElseGet(() -> OptionHistory.common(pair).value());
    }

    /// @param effective without the properties that the version ignores
    /// @param running   the version that the cluster has recorded
    private record Configuration(Cluster cluster, Cluster effective, Optional<PacemakerVersion> running, PacemakerVersion version) {

        static Configuration of(Topology topology) {
            Facts facts = Facts.of(topology);
            Optional<PacemakerVersion> running =
                    topology.cluster().property("dc-version").map(PacemakerVersion::parse).filter(PacemakerVersion::isKnown);
            return new Configuration(topology.cluster(), facts.topology().cluster(), running, running.orElse(facts.version()));
        }

        /// The pairs of the set to which pcs and crmsh write.
        List<Nv> mainPairs() {
            for (NvSet set : cluster.properties()) {
                boolean isMain = set.id().map(CibIds.PROPERTIES::equals).orElse(set.equals(cluster.properties().getFirst()));
                if (isMain && set.rule().isEmpty() && set.score().isEmpty()) {
                    return set.pairs();
                }
            }
            return List.of();
        }

        List<Nv> pairs(List<String> names) {
            List<Nv> pairs = new ArrayList<>();
            for (String name : names) {
                mainPairs().stream().filter(pair -> pair.name().equals(name)).forEach(pair -> pairs.add(pair.withId(Optional.empty())));
            }
            return pairs;
        }

        boolean isPlain(List<String> names) {
            List<Nv> pairs = pairs(names);
            long inAllSets =
                    cluster.properties().stream().flatMap(set -> set.pairs().stream()).map(Nv::name).filter(names::contains).count();
            return inAllSets == pairs.size() && pairs.stream().map(Nv::name).distinct().count() == pairs.size()
                    && pairs.stream().allMatch(pair -> isRead(pair) && NvSet.names(effective.properties(), pair.name()));
        }

        private boolean isRead(Nv pair) {
            return pair.text().filter(value -> version.supports(Kind.PROPERTY, pair.name(), value)).isPresent();
        }

        /// Whether this version deprecates a setting, and behaves the same without it.
        boolean impliesWithout(Nv pair) {
            return Deprecation.current(version, Kind.PROPERTY, pair).isEmpty();
        }
    }
}
