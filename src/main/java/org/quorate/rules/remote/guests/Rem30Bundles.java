package org.quorate.rules.remote.guests;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Bundle;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Rem30Bundles extends BuiltInRule {

    private static final String PORT = "control-port";

    Rem30Bundles() {
        super(declare("REM-30").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Bundle.class).flatMap(bundle -> Stream.concat(inside(facts, bundle),
                bundle.child().stream().flatMap(child -> reached(facts, bundle, child).stream())));
    }

    private static Stream<Problem> inside(Facts facts, Bundle bundle) {
        return facts.resources().parent(bundle.name()).stream().map(parent -> Problem.of(
                "Bundle %s is in %s, but groups and clones cannot contain bundles."
                        .formatted(bundle.name(), parent.name()), bundle.id(), parent.id()));
    }

    private static Optional<Problem> reached(Facts facts, Bundle bundle, String child) {
        Map<String, String> network = bundle.network().map(Bundle.ContainerNetwork::options).orElse(Map.of());
        if (!network.containsKey("ip-range-start") && !network.containsKey(PORT)) {
            return Optional.of(Problem.of("%s cannot run in bundle %s, which sets neither ip-range-start nor control-port."
                    .formatted(child, bundle.name()), bundle.id())
                    .because("The cluster cannot connect to the replicas.")
                    .fix(port(bundle)));
        }
        boolean samePort = network.getOrDefault(PORT, Remote.DEFAULT_PORT).equals(Remote.DEFAULT_PORT);
        return Optional.of(bundle).filter(_ -> samePort).flatMap(each -> facts.locations().allowed(each).stream()
                .filter(node -> node.kind() == Node.Kind.REMOTE).findFirst()
                .map(remote -> Problem.of("A replica of %s can run on remote node %s, where pacemaker_remote already uses port %s."
                        .formatted(bundle.name(), remote.name(), Remote.DEFAULT_PORT), bundle.id(), remote.element())
                .because("The cluster cannot connect to a replica on that node.")
                        .at(PORT).fix(port(bundle))));
    }

    private static Edit port(Bundle bundle) {
        return Remedy.change("Set %s=9999".formatted(PORT), bundle.id(), Bundle.class, each -> {
            Bundle.ContainerNetwork network = each.network().orElse(new Bundle.ContainerNetwork(Optional.empty(), Map.of(), List.of()));
            Map<String, String> options = new LinkedHashMap<>(network.options());
            options.put(PORT, "9999");
            return each.withNetwork(Optional.of(network.withOptions(options)));
        });
    }
}
