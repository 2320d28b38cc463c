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
import org.quorate.finding.Trait;
import org.quorate.model.Nv;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

/// A design that does not say which Pacemaker it is for may use the properties of any.
final class Ops02KnownProperties implements Rule {

    /// the one whose properties the catalogue has
    private static final String NEWEST = "3.0.2";

    /// What agents keep there: SAPHanaSR, redis and mysql, azure-events and azure-events-az.
    ///
    /// Source: resource-agents heartbeat/redis.in, mysql-common.sh, azure-events.in
    private static final Pattern KEPT_BY_AGENTS = Pattern.compile("hana_.*|.*_REPL_INFO|azure-events.*");

    @Override
    public String id() {
        return "OPS-02";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only();
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return Set.of(Trait.MISSPELLING);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        RuntimeWriters writers = new RuntimeWriters(facts.topology());
        return facts.topology().cluster().properties().stream().flatMap(set -> set.pairs().stream())
                .filter(pair -> !writers.writesProperty(pair.name()))
                .filter(pair -> !KEPT_BY_AGENTS.matcher(pair.name()).matches()).flatMap(pair -> problem(pair, facts.topology().target().pacemaker()).stream());
    }

    private static Optional<Problem> problem(Nv pair, Optional<String> release) {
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
                            .withCase("removed").at(pair.name())::fix).orElseGet(() -> NearestName.of(pair.name(), names(release))
                                    .flatMap(name -> renamed(unknown, pair, name)).orElse(unknown)
                                    .because("Pacemaker silently ignores the setting.")));
        }
        return release.filter(version -> !known.get().isKnownTo(version)).map(version -> remedied(Problem.of(words(known.get(), version))
                .withCase("other-version").at(pair.name()), pair,
                otherWord(known.get()).filter(names(release)::contains)));
    }

    private static String words(Parameter property, String version) {
        return property.removed().map(removed -> "Pacemaker %s ignores the cluster property %s, which was removed in %s."
                .formatted(version, property.name(), removed))
                .orElseGet(() -> "Pacemaker %s ignores the cluster property %s, which was added in %s."
                        .formatted(version, property.name(), property.since().orElseThrow()));
    }

    /// what the property is called in the other versions
    private static Optional<String> otherWord(Parameter property) {
        return property.obsoletes().or(() -> OptionCatalogue.CLUSTER_PROPERTIES.all().stream()
                .filter(other -> other.obsoletes().equals(Optional.of(property.name()))).map(Parameter::name).findFirst());
    }

    private static List<String> names(Optional<String> release) {
        return OptionCatalogue.CLUSTER_PROPERTIES.all().stream().filter(property -> release.map(property::isKnownTo).orElse(true))
                .map(Parameter::name).toList();
    }

    private static Problem remedied(Problem problem, Nv pair, Optional<String> instead) {
        return instead.flatMap(name -> renamed(problem, pair, name)).orElse(problem).fix(Remedy.removeProperty(pair.name()));
    }

    private static Optional<Problem> renamed(Problem problem, Nv pair, String name) {
        return pair.text().map(text -> problem.fix("Change %s to %s".formatted(pair.name(), name),
                Remedy.removeProperty(pair.name()).then(Remedy.setProperty(name, text))));
    }
}
