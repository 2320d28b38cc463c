package org.quorate.rules.remote.connections;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FencingTimes;
import org.quorate.analysis.Node;
import org.quorate.analysis.Remote;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;
import org.quorate.simulate.Placement;
import org.quorate.text.Ranges;

final class Rem33ReconnectAfterRecovery implements Rule {
    private static final String INTERVAL = "reconnect_interval";
    private static final long ADVISED = 300_000;

    /// @param interval in ms
    /// @param fencing in ms
    private record EarlyAttempt(Primitive connection, long interval, long fencing) {
    }

    @Override
    public String id() {
        return "REM-33";
    }

    @Override
    public boolean warnsOfFailedRecovery() {
        return true;
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<EarlyAttempt> early = facts.remotes().stream().filter(remote -> remote.node().kind() == Node.Kind.REMOTE)
                .flatMap(remote -> earlyAttempt(facts, remote).stream()).toList();
        if (early.isEmpty() || !facts.fencing().isEnabled()) {
            return Stream.empty();
        }
        Set<String> nodes = nodesWithMovableResources(facts);
        return Problem.byCause(early.stream().filter(each -> nodes.contains(each.connection().name())).toList(),
                each -> List.of(each.interval(), each.fencing()), Rem33ReconnectAfterRecovery::problem);
    }

    private static Optional<EarlyAttempt> earlyAttempt(Facts facts, Remote remote) {
        return remote.resource().parameter(INTERVAL).flatMap(Durations::millis).filter(interval -> interval > 0)
                .map(interval -> new EarlyAttempt(remote.resource(), interval, new FencingTimes(facts).untilLastResort(remote.node())))
                .filter(each -> each.interval() <= each.fencing());
    }

    private static Set<String> nodesWithMovableResources(Facts facts) {
        Set<String> nodes = new HashSet<>();
        Placement.estimate(facts).nodes().forEach((instance, node) -> facts.resources().find(instance)
                .filter(resource -> facts.locations().allowed(resource).size() > 1).flatMap(_ -> node).ifPresent(nodes::add));
        return nodes;
    }

    private static Problem problem(List<EarlyAttempt> alike) {
        EarlyAttempt first = alike.getFirst();
        List<Primitive> connections = alike.stream().map(EarlyAttempt::connection).toList();
        String names = Ranges.ifMany(connections.stream().map(Primitive::name).toList());
        String advised = Durations.seconds(Math.max(ADVISED, 3 * first.fencing()));
        String text = "%s of %s is %s, but fencing can take %s."
                .formatted(INTERVAL, names, Durations.seconds(first.interval()), Durations.seconds(first.fencing()));
        return Problem.of(text, connections.stream().map(Primitive::id).toList()).at(INTERVAL)
                .because("Resources can then wait for the lost node to reconnect, instead of starting on another node.")
                .fix(Edit.of("Set %s=%s on %s".formatted(INTERVAL, advised, names), design -> withInterval(design, connections, advised)));
    }

    private static Design withInterval(Design design, List<Primitive> connections, String interval) {
        Design changed = design;
        for (Primitive connection : connections) {
            changed = ResourceRemedy.setParameter(connection, INTERVAL, interval).apply(changed);
        }
        return changed;
    }
}
