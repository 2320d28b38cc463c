package org.quorate.rules.resources;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

/// Finds agents in bundles whose node attributes move with the container although they describe the host or its data.
final class Res66StateStaysWithTheHost extends BuiltInRule {

    private static final String TARGET = "container-attribute-target";
    private static final String HOST = "host";
    private static final Pattern VOLUME_OPTION = Pattern.compile("(?:^|\\s)(?:-v|--volume|--mount)[=\\s]+(\\S+)");
    private static final Pattern READ_ONLY = Pattern.compile("(.*[:,])?(ro|readonly)(=true)?(,.*)?");

    Res66StateStaysWithTheHost() {
        super(declare("RES-66").fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Bundle.class).flatMap(bundle -> facts.resources().primitives(bundle)
                .filter(primitive -> !targetsHost(facts, primitive))
                .flatMap(primitive -> separatedFromData(facts, primitive, bundle).or(() -> separatedFromName(facts, primitive, bundle))
                        .or(() -> hiddenFromRule(facts, primitive, bundle)).stream()));
    }

    /// Pacemaker treats every other value as unset.
    private static boolean targetsHost(Facts facts, Primitive primitive) {
        return facts.resources().inherited(primitive, TARGET, facts.topology().cluster().resourceDefaults()).equals(Optional.of(HOST));
    }

    private static Optional<Problem> separatedFromData(Facts facts, Primitive primitive, Bundle bundle) {
        if (!writesToHost(bundle)) {
            return Optional.empty();
        }
        Problem problem = Problem.of("Resource %s stores its node attributes per container, but bundle %s stores the data per host."
                .formatted(primitive.name(), bundle.name()), primitive.id(), bundle.id()).at(TARGET)
                .because("If a container moves to another host, its attributes describe the wrong data, so old data can be promoted.");
        if (facts.agent(primitive).is(AgentTrait.NODE_STATE)) {
            return Optional.of(withFix(problem.withCase("state"), primitive, bundle));
        }
        // No automatic fix: an agent that names its own node would write scores that Pacemaker no longer reads.
        boolean scoresItsData = bundle.isPromotable() && !facts.agent(primitive).is(AgentTrait.SELF_CONTAINED);
        return scoresItsData ? Optional.of(problem.withCase("promotion")) : Optional.empty();
    }

    /// rabbitmq-cluster, for example, records the name of its member, and later removes the member of that name from RabbitMQ.
    private static Optional<Problem> separatedFromName(Facts facts, Primitive primitive, Bundle bundle) {
        if (!facts.agent(primitive).is(AgentTrait.NODE_STATE) || !HOST.equals(bundle.container().options().get("network"))) {
            return Optional.empty();
        }
        Problem problem = Problem.of("Resource %s stores its node attributes per container, but bundle %s uses the network of each host."
                .formatted(primitive.name(), bundle.name()), primitive.id(), bundle.id()).at(TARGET).withCase("name")
                .because("If a container moves to another host, its name and address change, so its attributes describe another member.");
        return Optional.of(withFix(problem, primitive, bundle));
    }

    /// A running cluster loses the promotion scores, and demotes the resource until the agent writes them to the hosts.
    private static Problem withFix(Problem problem, Primitive primitive, Bundle bundle) {
        Edit toHost = Remedy.setMeta(primitive, TARGET, HOST);
        return bundle.isPromotable() ? problem.choice(toHost) : problem.fix(toHost);
    }

    private static boolean writesToHost(Bundle bundle) {
        Stream<String> mapped = bundle.storage().stream().flatMap(storage -> storage.mappings().stream())
                .map(mapping -> mapping.options().orElse(""));
        Stream<String> volumes = VOLUME_OPTION.matcher(bundle.container().options().getOrDefault("options", "")).results()
                .map(option -> option.group(1));
        return Stream.concat(mapped, volumes).anyMatch(mount -> !READ_ONLY.matcher(mount).matches());
    }

    private static Optional<Problem> hiddenFromRule(Facts facts, Primitive primitive, Bundle bundle) {
        Set<String> written = facts.agent(primitive).attributes().keySet();
        return facts.topology().all(LocationConstraint.class)
                .filter(location -> location.rules().stream().flatMap(CibRule::attributes).anyMatch(written::contains))
                .filter(location -> !location.resources().contains(bundle.name()) && !location.resources().contains(primitive.name()))
                .findFirst()
                .map(location -> Problem.of("Resource %s sets its node attribute on the containers of %s, but %s reads it on the hosts."
                        .formatted(primitive.name(), bundle.name(), location.name()), primitive.id(), bundle.id())
                        .at(TARGET).withCase("rule").because("The location rule never gets the value from this resource."));
    }
}
