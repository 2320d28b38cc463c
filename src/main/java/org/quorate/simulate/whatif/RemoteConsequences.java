package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.failover.Reconnection.Response;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.unknown.Gap;
import org.quorate.analysis.work.Lazy;
import org.quorate.simulate.StartState;
import org.quorate.simulate.schedule.StartProbes;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;

/// Finds what follows from remote nodes that are not connected: fencing, failures of cluster nodes, warnings and caveats.
final class RemoteConsequences {

    static final String RACE = "whether resources start before Pacemaker reconnects to a fenced remote node";
    static final String UNFENCED_REMOTE = "when the resources of an unfenced remote node are recovered";
    static final String RUNNING_ATTEMPT = "whether Pacemaker is reconnecting to a remote node that was lost earlier";
    static final String ENDLESS_ATTEMPTS = "whether the connection of a remote node that was lost earlier is disabled";

    private RemoteConsequences() {
    }

    /// Returns the disabled remote nodes that a cluster fences because it has just started.
    static List<Node> fencedAtStartup(Facts facts, FencingPlan plan, List<Event> events) {
        boolean starts = events.isEmpty() ? !StartState.of(facts).isImported() : plan.failures().condition().up().isEmpty();
        return !starts || !plan.isQuorate() ? List.of() : facts.nodes().of(Node.Kind.REMOTE)
                .filter(node -> Reconnection.of(facts, node.name()).filter(each -> each.isFencedAtStartup(facts)).isPresent()).toList();
    }

    /// Returns what `on-fail` does to the holder of a lost connection. Only the first failed start is included.
    static Stream<Event> induced(Facts facts, ClusterCondition before, Outcome planned) {
        List<Event> events = new ArrayList<>();
        for (FencingOutcome fencing : planned.fenced()) {
            Reconnection reconnection = Reconnection.of(facts, fencing.node()).orElse(null);
            String holder = before.placement().get(fencing.node());
            if (reconnection == null || holder == null || !hasEffectOnHolder(reconnection) || !isLost(facts, planned, fencing.node())) {
                continue;
            }
            boolean isHolderUp = planned.after().up().contains(holder);
            if (reconnection.onLoss() == Response.STANDBY && isHolderUp) {
                events.add(new Event.Standby(holder, true));
            } else if (affectsHolder(reconnection.onStart()) && !planned.after().placement().containsKey(fencing.node())
                    && !hasFailedStart(planned, fencing.node())) {
                Optional<String> first = isHolderUp ? Optional.of(holder)
                        : reconnection.holders().stream().filter(planned.after().up()::contains).findFirst();
                first.ifPresent(node -> events.add(new Event.StartFails(reconnection.name(), node)));
            }
        }
        return events.stream().distinct();
    }

    private static boolean hasEffectOnHolder(Reconnection reconnection) {
        return reconnection.onLoss() == Response.STANDBY || affectsHolder(reconnection.onStart());
    }

    private static boolean hasFailedStart(Outcome outcome, String remote) {
        return outcome.events().stream().anyMatch(event -> event instanceof Event.StartFails start && start.resource().equals(remote));
    }

    private static boolean affectsHolder(Response response) {
        return response == Response.FENCE || response == Response.STANDBY;
    }

    private static boolean isLost(Facts facts, Outcome outcome, String remote) {
        return outcome.after().paths().lostRemotes().contains(remote) || !works(facts, outcome.after().outage(facts), remote);
    }

    private static boolean works(Facts facts, Outage outage, String remote) {
        return facts.nodes().find(remote).filter(outage::works).isPresent();
    }

    /// Warns of the remote nodes that run, and that Pacemaker does not connect to without an administrator.
    static List<Warning> warnings(Facts facts, Course course, ClusterCondition after) {
        List<Warning> warnings = new ArrayList<>();
        after.paths().failedConnects().entrySet().stream()
                .filter(each -> each.getValue().isOfMigration() && after.paths().stranded().contains(each.getKey()))
                .map(each -> new Warning.ConnectionStuck(each.getKey(), each.getValue().node()))
                .sorted(Comparator.comparing(Warning.ConnectionStuck::remote)).forEach(warnings::add);
        List<String> disabled = course.plan().duties().stream().filter(duty -> duty.cause() == FencingPlan.Cause.DISABLED)
                .map(duty -> duty.target().name()).toList();
        // After events, the table of fenced nodes shows them.
        if (!disabled.isEmpty() && course.events().isEmpty()) {
            warnings.add(new Warning.DisabledFenced(disabled));
        }
        List<String> waiting = new ArrayList<>();
        for (Fate fate : course.fates()) {
            String remote = fate.instance();
            if (fate.to().isEmpty() && course.plan().isQuorate()
                    && Reconnection.of(facts, remote).filter(Reconnection::isWanted).isPresent()
                    && works(facts, course.plan().failures().outage(), remote)
                    && !after.paths().stranded().contains(remote) && after.running().hasFailedToStart(remote)) {
                waiting.add(remote);
            }
        }
        if (!waiting.isEmpty()) {
            warnings.add(new Warning.NotReconnected(waiting));
        }
        return warnings;
    }

    /// The texts name no node, so that a report on many failures has each caveat once.
    static Stream<Gap> gaps(Facts facts, Outcome outcome) {
        List<Fate> starting = outcome.fates().stream().filter(RemoteConsequences::starts).toList();
        Lazy<Outage> outage = new Lazy<>(() -> outcome.after().outage(facts));
        List<Gap> gaps = new ArrayList<>();
        for (Fate fate : outcome.fates()) {
            Reconnection reconnection = fate.to().isEmpty() ? Reconnection.of(facts, fate.instance()).orElse(null) : null;
            if (reconnection == null || !reconnection.isWanted() || !outcome.isQuorate()
                    || outcome.after().stuck().contains(fate.instance())) {
                continue;
            }
            if (!facts.fencing().isEnabled()) {
                if (starting.stream().anyMatch(each -> each.from().equals(Optional.of(fate.instance())))) {
                    gaps.add(unfencedRemote());
                }
                continue;
            }
            if (fate.from().isPresent() && affectsHolder(reconnection.onStart())) {
                gaps.add(new Gap("how many cluster nodes try to reconnect to a lost remote node", "one",
                        "The start of a remote connection has on-fail=fence or standby: assuming that one cluster node tries. "
                                + "While the remote node stays away, the other cluster nodes follow"));
            }
            boolean isRace = fate.from().isPresent() && reconnection.firstWait().equals(Optional.of(0L));
            boolean isRetried = fate.from().isEmpty() && reconnection.returnsByItself() && !works(facts, outage.get(), fate.instance());
            if ((isRace || isRetried) && starting.stream().anyMatch(each -> isProbed(outcome, each, fate.instance()))) {
                int nodes = (int) reconnection.holders().stream().filter(outcome.after().up()::contains).count();
                // The timeline of a cold start includes the first round of attempts.
                if (reconnection.pause(nodes) == 0 || !Event.ColdStart.isAmong(outcome.events())) {
                    gaps.add(isRace ? race() : reconnection.pause(nodes) > 0 ? runningAttempt() : endlessAttempts());
                }
            }
        }
        return gaps.stream().distinct();
    }

    private static boolean starts(Fate fate) {
        return fate.turn() == Turn.MOVED || fate.turn() == Turn.RESTARTED || fate.turn() == Turn.STARTED;
    }

    private static boolean isProbed(Outcome outcome, Fate fate, String remote) {
        return StartProbes.includes(outcome.decision().problem(), fate.resource(), remote);
    }

    /// Source: observed with Pacemaker 2.1.5
    private static Gap unfencedRemote() {
        return new Gap(UNFENCED_REMOTE, "after cluster-recheck-interval",
                "Without fencing, the resources of a lost remote node stay stopped until the scheduler runs again: assuming after "
                        + "cluster-recheck-interval. With reconnect_interval, they can stay stopped until the cluster changes. "
                        + "Enable fencing");
    }

    private static Gap race() {
        return new Gap(RACE, "yes",
                "No reconnect_interval is in effect, so Pacemaker reconnects to a fenced remote node at once: assuming that resources "
                        + "start first. Otherwise, they wait until all attempts have failed (REM-33)");
    }

    private static Gap endlessAttempts() {
        return new Gap(ENDLESS_ATTEMPTS, "yes",
                "Pacemaker reconnects to a remote node that is down without a pause: assuming that an administrator has disabled the "
                        + "connection. Otherwise, starts wait until the node returns. Raise reconnect_interval");
    }

    private static Gap runningAttempt() {
        return new Gap(RUNNING_ATTEMPT, "no",
                "Pacemaker keeps reconnecting to a remote node that is down: assuming a pause between the attempts. "
                        + "Otherwise, starts wait for them. Disable the connection while its host is down");
    }
}
