package org.quorate.simulate.whatif.outage;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.FailureResponse;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.PathEffects;

/// What starts and stops that fail do to a condition, by `on-fail`, `start-failure-is-fatal` and `migration-threshold`.
///
/// Source: Pacemaker Explained, "Failure Response"; daemons/controld/controld_te_callbacks.c (`update_failcount`)
public final class FailedOperations {

    private static final String MONITOR = "monitor";
    private static final long GUEST_MONITOR_INTERVAL = 30_000;

    private final Facts facts;
    private final Map<String, String> placement;
    private final Set<Part> failed;
    private final Set<String> standby;
    private final PathEffects paths;
    private ClusterState running;

    /// @param failed  is given the resources that stay stopped
    /// @param standby is given the nodes that go into standby
    FailedOperations(Facts facts, ClusterCondition before, Set<Part> failed, Set<String> standby) {
        this.facts = facts;
        placement = before.placement();
        paths = before.paths();
        this.failed = failed;
        this.standby = standby;
        running = before.running().later();
    }

    /// The cluster as it runs, with what has failed.
    ClusterState running() {
        return running;
    }

    void start(Event.StartFails start) {
        List<String> instances = running.problem().instancesWithin(start.resource());
        Optional<String> here = instances.stream().filter(instance -> start.node().equals(placement.get(instance))).findFirst();
        for (String instance : here.or(() -> instances.stream().findFirst()).stream().toList()) {
            boolean there = here.isPresent();
            switch (running.problem().response(instance, "start")) {
                case RECOVERED -> {
                    // The attempt of a remote connection has effects of its own, so its fail count is added after the recovery.
                    if (there || !(running.problem().isTriedForEver(instance) || Reconnection.of(facts, instance).isPresent())) {
                        running = running.failingToStart(instance, start.node());
                    }
                }
                case BLOCKED, STOPPED -> {
                    if (there) {
                        running = running.failingToStart(instance, start.node());
                    }
                }
                case STANDBY -> standby.add(start.node());
                case IGNORED, FENCED -> {
                }
            }
        }
    }

    private void fail(String resource) {
        facts.resources().find(resource).map(Resource::id).map(Part::of).ifPresent(failed::add);
    }

    /// Something dies where it runs, and its monitor tells.
    void crash(Collection<String> instances) {
        for (String instance : instances) {
            Optional<Long> interval = interval(facts, paths, instance);
            String node = placement.get(instance);
            if (interval.isEmpty() || node == null) {
                continue;
            }
            switch (response(facts, running, instance, interval.get())) {
                case RECOVERED -> running = running.failing(instance, node, interval.get());
                case STANDBY -> standby.add(node);
                case BLOCKED, STOPPED, IGNORED -> fail(Assignment.resource(instance));
                case FENCED -> {
                }
            }
        }
    }

    /// that of the monitor that detects a cut path, or else of its first one, in ms; empty: nobody notices
    private static Optional<Long> interval(Facts facts, PathEffects paths, String instance) {
        return facts.resources().find(Assignment.resource(instance)).filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .filter(primitive -> !facts.isRemoteConnection(primitive))
                .flatMap(primitive -> Optional.ofNullable(paths.failedMonitors().get(instance))
                        .or(() -> Actions.monitors(primitive).findFirst()))
                .flatMap(monitor -> Durations.millis(monitor.interval()));
    }

    /// Returns what follows when the monitor of an instance fails; empty if it has none.
    public static Optional<FailureResponse> monitorResponse(Facts facts, ClusterCondition before, String instance) {
        return interval(facts, before.paths(), instance).map(interval -> response(facts, before.running(), instance, interval));
    }

    private static FailureResponse response(Facts facts, ClusterState running, String instance, long interval) {
        FailureResponse own = running.problem().response(instance, MONITOR, interval);
        return own != FailureResponse.IGNORED ? own : guestNode(facts, instance)
                .map(guest -> running.problem().response(guest, MONITOR, GUEST_MONITOR_INTERVAL)).orElse(own);
    }

    /// Whether a VM's monitor has `on-fail=ignore`, so that only the connection to its guest node reports a failure.
    ///
    /// Source: seen on a cluster with Pacemaker 2.1.5
    public static boolean isLeftToConnection(Facts facts, ClusterCondition before, String instance) {
        return guestNode(facts, instance).isPresent() && interval(facts, before.paths(), instance)
                .filter(interval -> before.running().problem().response(instance, MONITOR, interval) == FailureResponse.IGNORED)
                .isPresent();
    }

    private static Optional<String> guestNode(Facts facts, String instance) {
        return facts.topology().named(Primitive.class, instance).flatMap(Primitive::guestNode);
    }

    void cleanUp(String resource) {
        running = running.cleanedUp(resource);
    }

    void stop(Event.StopFails stop) {
        blocked(placement, running, stop)
                .forEach(instance -> running = running.blocking(running.numbered(instance, placement.getOrDefault(instance, ""))));
    }

    private static List<String> blocked(Map<String, String> placement, ClusterState running, Event.StopFails stop) {
        return running(placement, running, stop.resource()).stream()
                .filter(instance -> running.problem().response(instance, "stop") == FailureResponse.BLOCKED).toList();
    }

    /// The instances that stay as they are until somebody cleans their failure up.
    static List<String> blocked(ClusterCondition before, List<Event> events) {
        return events.stream()
                .flatMap(event -> event instanceof Event.StopFails stop ? blocked(before.placement(), before.running(), stop).stream()
                        : Stream.empty())
                .distinct().toList();
    }

    /// The instances that ran where they cannot be started: they do not run there any more.
    public static Set<String> stopped(ClusterCondition before, List<Event> events) {
        Set<String> stopped = new LinkedHashSet<>();
        for (Event event : events) {
            if (event instanceof Event.StartFails(String resource, String node)) {
                before.running().problem().instancesWithin(resource).stream()
                        .filter(instance -> node.equals(before.placement().get(instance)))
                        .filter(instance -> before.running().problem().response(instance, "start") == FailureResponse.RECOVERED).limit(1)
                        .forEach(stopped::add);
            }
        }
        return stopped;
    }

    /// The nodes that are fenced because of them, with the resource.
    ///
    /// @param crashed instances that have died
    public static Map<String, String> fenced(Facts facts, ClusterCondition before, List<Event> events, Collection<String> crashed) {
        Map<String, String> fenced = new LinkedHashMap<>();
        crashed.stream().filter(before.placement()::containsKey)
                .filter(instance -> monitorResponse(facts, before, instance).equals(Optional.of(FailureResponse.FENCED)))
                .forEach(instance -> fenced.put(before.placement().get(instance), Assignment.resource(instance)));
        for (Event event : events) {
            if (event instanceof Event.StopFails(String resource)) {
                running(before.placement(), before.running(), resource).stream()
                        .filter(instance -> before.running().problem().response(instance, "stop") == FailureResponse.FENCED)
                        .forEach(instance -> fenced.put(before.placement().get(instance), resource));
            } else if (event instanceof Event.StartFails(String resource, String node)
                    && before.running().problem().instancesWithin(resource).stream().limit(1)
                            .anyMatch(instance -> before.running().problem().response(instance, "start") == FailureResponse.FENCED)) {
                fenced.put(node, resource);
            }
        }
        return fenced;
    }

    /// the one instance whose stop fails
    private static List<String> running(Map<String, String> placement, ClusterState running, String resource) {
        return placement.containsKey(resource) ? List.of(resource)
                : running.problem().instancesWithin(resource).stream().filter(placement::containsKey).limit(1).toList();
    }
}
