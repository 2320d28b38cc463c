package org.quorate.rules.operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.cib.CibIds;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

/// A design that does not say which Pacemaker it is for may use the properties of any.
final class Ops02KnownProperties extends BuiltInRule {

    /// the one whose properties the catalogue has
    private static final String NEWEST = "3.0.2";

    /// What agents keep there: SAPHanaSR, redis and mysql, azure-events and azure-events-az.
    ///
    /// Source: resource-agents heartbeat/redis.in, mysql-common.sh, azure-events.in
    private static final Pattern KEPT_BY_AGENTS = Pattern.compile("hana_.*|.*_REPL_INFO|azure-events.*");

    Ops02KnownProperties() {
        super(declare("OPS-02").inputs(RequiredInputs.CIB.only()).coverage(Coverage.WARNINGS));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        boolean needsForce = problem.caseId().filter(List.of("unknown", "meta-attribute", "fence-parameter")::contains).isPresent();
        return needsForce ? Set.of(Trait.MISSPELLING, Trait.NEEDS_PCS_FORCE) : Set.of(Trait.MISSPELLING);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        RuntimeWriters writers = new RuntimeWriters(facts.topology());
        return facts.withIgnoredSettings().cluster().properties().stream().flatMap(set -> set.pairs().stream())
                .filter(pair -> !writers.writesProperty(pair.name()))
                .filter(pair -> !KEPT_BY_AGENTS.matcher(pair.name()).matches()).flatMap(pair -> problem(pair, facts).stream());
    }

    private static Optional<Problem> problem(Nv pair, Facts facts) {
        Optional<Parameter> known = OptionCatalogue.CLUSTER_PROPERTIES.find(pair.name());
        if (known.isEmpty()) {
            Problem unknown = Problem.of("No Pacemaker version up to %s has the cluster property %s.".formatted(NEWEST, pair.name()))
                    .withCase("unknown").at(pair.name());
            if (OptionCatalogue.PRIMITIVE_META.find(pair.name()).isPresent()) {
                return Optional.of(unknown.withCase("meta-attribute")
                        .because("The setting has no effect here. It is a meta attribute and belongs in the resource defaults."));
            }
            if (pair.name().startsWith("pcmk_") && OptionCatalogue.FENCE_DEVICE.find(pair.name()).isPresent()) {
                return Optional.of(unknown.withCase("fence-parameter")
                        .because("The setting has no effect here. It is a fence device parameter."));
            }
            return Optional.of(FormerProperty.upgrade(pair)
                    .map(Problem.of("Pacemaker 2.0 and later ignore the cluster property %s.".formatted(pair.name()))
                            .withCase("removed").at(pair.name())::fix).orElseGet(() -> NearestName.of(pair.name(), names(facts.version()))
                                    .flatMap(name -> renamed(unknown, pair, name))
                                    .orElse(isInOwnSet(pair, facts) ? unknown.as(Severity.INFO) : unknown)
                                    .because("Pacemaker silently ignores the setting.")));
        }
        return OptionHistory.missingIn(facts.version(), OptionHistory.Kind.PROPERTY, pair.name(), pair.text().orElse(""))
                .map(entry -> ofOtherVersion(pair, entry, facts)).or(() -> overridden(pair, facts.topology().cluster()));
    }

    /// Tools keep their markers in a property set of their own. A first set without an id is exported as the bootstrap set.
    private static boolean isInOwnSet(Nv pair, Facts facts) {
        List<NvSet> sets = facts.asWritten().cluster().properties();
        return sets.stream().filter(set -> set.id().map(CibIds.PROPERTIES::equals).orElse(set.equals(sets.getFirst())))
                .allMatch(set -> set.pair(pair.name()).isEmpty());
    }

    private static Problem ofOtherVersion(Nv pair, OptionHistory.Entry entry, Facts facts) {
        String value = pair.text().orElse("");
        Problem problem = Problem.of("Pacemaker %s ignores the cluster property %s, which was %s."
                .formatted(facts.version(), entry.setting(value), entry.history(facts.version())))
                .withCase("other-version").at(pair.name());
        if (entry.equivalent().isEmpty()) {
            boolean mayBeBackported = facts.software().isDeployed() && entry.isTooNewFor(facts.version());
            return mayBeBackported ? problem.because("Your distribution may have backported the setting.").choice(removal(pair))
                    : problem.fix(removal(pair));
        }
        String equivalent = entry.equivalent().get();
        if (!entry.isOtherName()) {
            return problem.fix(Remedy.setProperty(pair.name(), equivalent));
        }
        boolean isSet = NvSet.names(facts.topology().cluster().properties(), equivalent);
        if (!isSet && equivalent.equals("stonith-enabled") && CibBoolean.isFalse(value)) {
            Edit disabling = renaming(pair, equivalent, value);
            return problem.because("Fencing is enabled, and the other name would disable it.").choice(removal(pair)).choice(disabling)
                    .meant(disabling);
        }
        return (isSet ? problem : renamed(problem, pair, equivalent).orElse(problem)).fix(removal(pair));
    }

    private static Optional<Problem> overridden(Nv pair, Cluster cluster) {
        String winner = cluster.spelling(pair.name());
        if (winner.equals(pair.name()) || cluster.property(winner).equals(pair.text())) {
            return Optional.empty();
        }
        return Optional.of(Problem.of("%s and %s are the same cluster property, but have different values.".formatted(pair.name(), winner))
                .because("A Pacemaker version that supports both names uses %s.".formatted(winner))
                .withCase("two-names").at(pair.name()).choice(removal(pair)));
    }

    private static List<String> names(PacemakerVersion version) {
        return OptionCatalogue.CLUSTER_PROPERTIES.all().stream().filter(property -> property.isKnownTo(version))
                .map(Parameter::name).toList();
    }

    /// Keeps the property under its other name.
    private static Edit removal(Nv pair) {
        return Edit.of("Remove " + pair.name(), design -> Changes.cluster(design,
                cluster -> cluster.withProperties(NvSet.with(cluster.properties(), pair.name(), Optional.empty()))));
    }

    private static Optional<Problem> renamed(Problem problem, Nv pair, String name) {
        return pair.text().map(text -> problem.fix(renaming(pair, name, text)));
    }

    private static Edit renaming(Nv pair, String name, String text) {
        return Edit.of("Change %s to %s".formatted(pair.name(), name),
                Remedy.removeProperty(pair.name()).then(Remedy.setProperty(name, text))::apply);
    }
}
