package org.quorate.export.pcs.command;

import static org.quorate.export.pcs.command.PcsLimits.first;
import static org.quorate.export.pcs.command.PcsLimits.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agents.OptionCatalogue;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.model.Cluster;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory;

/// Cluster properties and defaults in pcs's words.
public final class PropertySteps {
    /// What the cluster itself writes among its properties. pcs refuses to set them.
    static final Set<String> RUN_TIME = ConfigurationValues.RUN_TIME;

    public static final String WATCHDOG_TIMEOUT = "stonith-watchdog-timeout";

    /// pcs is assumed to know the properties of this version, even if the target is inexact.
    private static final PacemakerVersion ASSUMED = PacemakerVersion.parse("2.1.5");

    /// The set that Pacemaker takes first, and the one that pcs writes to.
    private static final String BOOTSTRAP = "cib-bootstrap-options";

    private final Cluster cluster;
    private final CibPieces cib;
    private final PacemakerVersion version;

    /// @param cluster without properties of [#RUN_TIME]
    PropertySteps(Cluster cluster, CibPieces cib, PacemakerVersion version) {
        this.version = version;
        this.cluster = cluster;
        this.cib = cib;
    }

    List<Step> properties() {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < cluster.properties().size(); i++) {
            NvSet set = cluster.properties().get(i);
            Optional<String> limit = first(when(i > 0, "several sets of properties"), cib.shared("crm_config", i), PcsLimits.set(set.withPairs(List.of()), "properties"),
                    when(!set.id().orElse(BOOTSTRAP).equals(BOOTSTRAP), "the id of a set of properties"));
            if (limit.isPresent()) {
                steps.add(insert("crm_config", i).apply(limit.get()));
            } else {
                steps.addAll(said(set, i));
            }
        }
        return steps;
    }

    private List<Step> said(NvSet set, int index) {
        List<Nv> sayable = set.pairs().stream().filter(pair -> limit(pair, version).isEmpty()).toList();
        List<Step> steps = new ArrayList<>();
        if (!sayable.isEmpty()) {
            steps.add(say(List.of("property", "set"), Pairs.of(List.of(set.withPairs(sayable)))));
        }
        set.pairs().forEach(pair -> limit(pair, version).ifPresent(reason ->
                steps.add(new Step.Insert("crm_config", cib.pair("crm_config", index, pair.name()), reason, List.of(),
                        OptionHistory.commonName(pair.name()).equals(WATCHDOG_TIMEOUT)))));
        return steps;
    }

    public static Optional<String> limit(Nv pair, PacemakerVersion version) {
        return first(PcsLimits.pairs(List.of(pair), "properties"),
                when(OptionHistory.commonName(pair.name()).equals(WATCHDOG_TIMEOUT), pair.name() + " before SBD is running"),
                when(!isKnown(pair.name(), version), "the property " + pair.name()));
    }

    /// pcs reads the metadata of Pacemaker's daemons, which do not list legacy names.
    private static boolean isKnown(String name, PacemakerVersion version) {
        return OptionCatalogue.CLUSTER_PROPERTIES.find(name)
                .filter(property -> property.since().map(since -> ASSUMED.isAtLeast(since) || version.isAtLeast(since)).orElse(true))
                .filter(property -> property.removed().isEmpty() || OptionHistory.commonName(name).equals(name)).isPresent();
    }

    List<Step> resourceDefaults() {
        return defaults(cluster.resourceDefaults(), "rsc_defaults", List.of("resource", "defaults"), RuleWords.RESOURCE_DEFAULTS);
    }

    List<Step> operationDefaults() {
        return defaults(cluster.operationDefaults(), "op_defaults", List.of("resource", "op", "defaults"), RuleWords.OPERATION_DEFAULTS);
    }

    private List<Step> defaults(List<NvSet> sets, String section, List<String> command, RuleWords rules) {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < sets.size(); i++) {
            NvSet set = sets.get(i);
            boolean first = i == 0 && set.score().isEmpty() && set.rule().isEmpty();
            Optional<String> limit = first(cib.shared(section, i), when(set.pairs().isEmpty(), "an empty set of defaults"),
                    PcsLimits.set(new NvSet(set.id(), set.reference(), Optional.empty(), Optional.empty(), set.pairs(), set.foreign()), "defaults"),
                    set.score().flatMap(ConstraintSteps::score), set.id().flatMap(PcsLimits::id), set.rule().flatMap(rules::limit));
            steps.add(limit.<Step>map(insert(section, i)).orElseGet(() -> first ? say(join(command, List.of("update")), Pairs.of(List.of(set)))
                    : say(join(command, options(set)), join(Pairs.of(List.of(set)), condition(set)))));
        }
        return steps;
    }

    private static List<String> options(NvSet set) {
        List<String> words = new ArrayList<>(List.of("set", "create"));
        set.id().ifPresent(id -> words.add("id=" + id));
        set.score().ifPresent(score -> words.add("score=" + score));
        words.add("meta");
        return words;
    }

    private static List<String> condition(NvSet set) {
        return set.rule().map(rule -> join(List.of("rule"), RuleWords.condition(rule))).orElse(List.of());
    }

    private Function<String, Step> insert(String section, int index) {
        return reason -> new Step.Insert(section, cib.set(section, index), reason, List.of());
    }

    private static Step say(List<String> command, List<String> pairs) {
        return new Step.Say(join(command, pairs), List.of());
    }

    private static List<String> join(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
