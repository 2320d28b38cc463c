package org.quorate.rules.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.FamilyParameters;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Misplaced;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.AgentKind;
import org.quorate.model.ClusterPart;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.NearestName;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;

final class Res20KnownParameters extends BuiltInRule {

    private static final String CATALOGUE = "resource-agents 4.18 and fence-agents 4.17";

    private static final String DISTRIBUTION = "distribution";

    /// any action that a fence agent may have can be replaced and timed
    private static final Pattern FENCE_ACTION = Pattern.compile("pcmk_[a-z_-]+_(action|timeout|retries)");

    /// any agent can be traced
    private static final Set<String> TRACING = Set.of("trace_ra", "trace_file", "trace_dir");

    Res20KnownParameters() {
        super(declare("RES-20").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return problem.caseId().filter(DISTRIBUTION::equals).isPresent() ? Set.of(Trait.NEEDS_PCS_FORCE)
                : Set.of(Trait.MISSPELLING, Trait.NEEDS_PCS_FORCE);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(ofUnknownNames(facts), facts.topology().all(Primitive.class).flatMap(each -> ofOtherFamily(facts, each).stream()));
    }

    private static List<Problem> ofOtherFamily(Facts facts, Primitive primitive) {
        FamilyParameters limited = FamilyParameters.of(facts.agent(primitive)).orElse(null);
        if (limited == null || facts.software().isOfFamily(limited.family()).orElse(true)) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>();
        for (String name : limited.names()) {
            if (NvSet.names(primitive.instanceAttributes(), name)) {
                problems.add(Problem.of("%s sets %s, which %s reads only on %s and its derivatives.".formatted(primitive.name(), name,
                        primitive.agent(), limited.family().toUpperCase(Locale.ROOT)), primitive.id()).at(name).withCase(DISTRIBUTION)
                        .because("The agent ignores the parameter on these nodes."));
            }
        }
        return problems;
    }

    private static Stream<Problem> ofUnknownNames(Facts facts) {
        return facts.topology().all(Primitive.class).flatMap(primitive -> AgentCatalogue.bundled().find(primitive.agent()).stream()
                .flatMap(agent -> unknown(primitive, agent)
                        .filter(pair -> Misplaced.in(facts, primitive).noneMatch(each -> each.option().equals(pair.name())))
                        .flatMap(pair -> slip(primitive, pair, known(primitive, agent)).or(() -> foreign(facts, primitive, pair)).stream())
                        .distinct()));
    }

    private static List<String> known(Primitive primitive, AgentMetadata agent) {
        Stream<String> everywhere = Stream.concat(agent.parameters().stream(),
                AgentKind.FENCE.includes(agent.name()) ? OptionCatalogue.FENCE_DEVICE.all().stream() : Stream.of()).map(Parameter::name);
        Optional<FamilyParameters> limited = FamilyParameters.of(AgentDescriptions.bundled().of(primitive));
        return Stream.concat(everywhere, limited.stream().flatMap(each -> each.names().stream())).toList();
    }

    /// What a resource sets and the catalogue does not know.
    static Stream<Nv> unknown(Primitive primitive, AgentMetadata agent) {
        List<String> known = known(primitive, agent);
        return primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .filter(pair -> !pair.name().isBlank() && !known.contains(pair.name()) && !TRACING.contains(pair.name()))
                .filter(pair -> !(AgentKind.FENCE.includes(agent.name()) && FENCE_ACTION.matcher(pair.name()).matches()));
    }

    /// A newer agent may have what the catalogue does not know, so only a likely slip of the keyboard is one.
    private static Optional<Problem> slip(Primitive primitive, Nv pair, List<String> known) {
        return NearestName.of(pair.name(), known).filter(name -> primitive.parameter(name).isEmpty()).map(name -> {
            Problem problem = problem(primitive, pair)
                    .because("Did you mean %s? The agent ignores unknown parameters (checked against %s).".formatted(name, CATALOGUE));
            return pair.text().map(text -> problem.fix("Change %s to %s".formatted(pair.name(), name),
                    ResourceRemedy.removeParameter(primitive, pair.name()).then(ResourceRemedy.setParameter(primitive, name, text)))).orElse(problem);
        });
    }

    /// Beside Pacemaker 2 stand agents that are older than the catalogue, and not older than what it knows.
    private static Optional<Problem> foreign(Facts facts, Primitive primitive, Nv pair) {
        boolean isOfKnownRelease = facts.version().isBefore("3.0.0") && !facts.version().isBefore("2.0.0");
        boolean isOfKnownPackage = primitive.agent().provider().filter("heartbeat"::equals).isPresent()
                || primitive.agent().type().startsWith("fence_");
        if (!isOfKnownPackage || !(isOfKnownRelease || (facts.isFenceDevice(primitive) && isOfOtherFenceAgent(pair)))) {
            return Optional.empty();
        }
        Problem problem = problem(primitive, pair).as(Severity.INFO)
                .because("The agent ignores the parameter, which does not exist in %s or earlier.".formatted(CATALOGUE));
        if (!facts.isFenceDevice(primitive) || pair.name().startsWith("pcmk_")) {
            return Optional.of(problem);
        }
        // A newer agent may have gained the parameter, and may not fence without it.
        Edit removal = ResourceRemedy.removeParameter(primitive, pair.name());
        return Optional.of(isOfKnownRelease ? problem.fix(removal) : problem.choice(removal));
    }

    /// Such a parameter is probably left from an earlier agent.
    private static boolean isOfOtherFenceAgent(Nv pair) {
        AgentCatalogue catalogue = AgentCatalogue.bundled();
        return catalogue.entries().stream().map(AgentCatalogue.Entry::name)
                .filter(name -> name.type().startsWith("fence_")).flatMap(name -> catalogue.find(name).stream())
                .anyMatch(other -> other.parameter(pair.name()).isPresent());
    }

    private static Problem problem(Primitive primitive, Nv pair) {
        return Problem.of("%s sets %s, which is not a parameter of %s."
                .formatted(primitive.name(), pair.name(), primitive.agent()), primitive.id()).at(pair.name());
    }
}
