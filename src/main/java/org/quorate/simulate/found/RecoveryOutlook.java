package org.quorate.simulate.found;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.ReportedStatus;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What the pending recovery of a [FoundState] achieves. Fence devices and connections are not listed among the resources.
///
/// @param fenced  the nodes whose fencing can succeed
/// @param actions the resources that run afterwards, by what happens to them
/// @param stopped the resources that are active now, and run nowhere afterwards
/// @param blocked the resources that stay [blocked][BlockedResource]
/// @param waiting the other resources whose start waits for a fencing that fails
/// @param lastStopped the blocked or waiting resources whose working instances all stop, with the hosts of these instances
/// @param down    the guest nodes that do not start again after their fencing
/// @param disconnected the remote nodes that are online now, and whose connection stops
/// @param unpromoted the resources that run without a primary afterwards, although the configuration asks for one
/// @param remarks the primaries that are lost, the moves that happen twice, and the assumptions
public record RecoveryOutlook(List<String> fenced, Map<Action, List<String>> actions, List<String> stopped, List<String> blocked,
        List<String> waiting, Map<String, List<String>> lastStopped, List<String> down, List<String> disconnected,
        List<String> unpromoted, List<Remark> remarks) {

    private static final int NAMED = 3;

    public enum Action {
        MOVE("moves"),
        RESTART("restarts"),
        START("starts"),
        /// Other instances continue.
        STOP("stops some instances of"),
        DEMOTE("demotes"),
        PROMOTE("promotes");

        private final String verb;

        Action(String verb) {
            this.verb = verb;
        }
    }

    /// @param resources empty for a remark about fencing
    public record Remark(Kind kind, List<String> resources) {

        public enum Kind { PRIMARY_LOST, SCORE_ASSUMED, DETOUR, FENCING_ASSUMED, GUEST_FENCING_ASSUMED }

        public String text() {
            String names = Names.listed(resources, NAMED);
            return switch (kind) {
                case PRIMARY_LOST -> "No instance of %s is promoted afterwards.".formatted(names);
                case SCORE_ASSUMED -> "The promotion of %s assumes that the agent sets a score after the start.".formatted(names);
                case DETOUR -> "%s %s on another node first, which causes a second interruption.".formatted(names,
                        Count.form(resources.size(), "starts", "start"));
                case FENCING_ASSUMED -> "This assumes that the fencing succeeds. 'pcs stonith history' shows failed attempts.";
                case GUEST_FENCING_ASSUMED -> "This assumes that the fencing succeeds.";
            };
        }
    }

    /// @param after the placement once the recovery is stable
    static RecoveryOutlook of(FoundState found, ReportedStatus status, Assignment after) {
        Assignment present = status.present();
        Assignment plan = status.plan();
        List<String> blocked = found.blocked().stream().map(BlockedResource::resource).distinct().toList();
        List<String> running = resources(found, after, Placed::runs);
        List<String> active = resources(found, present, Placed::runs);
        List<String> waiting = resources(found, after, Placed::isUndone).stream().filter(name -> !blocked.contains(name)).toList();
        List<String> held = resources(found, after, placed -> placed.stuck() || placed.reason().equals(Optional.of(Reason.HELD)));
        Map<Action, List<String>> actions = new EnumMap<>(Action.class);
        Map<String, Set<String>> nodesBefore = nodes(found, present, Placed::runs);
        Map<String, Set<String>> working = nodes(found, present,
                placed -> placed.runsOn().filter(node -> found.survivors().isClean(node) && status.state().node(node).online())
                        .isPresent());
        Map<String, Set<String>> nodesAfter = nodes(found, after, Placed::runs);
        Map<String, Set<String>> promotedBefore = nodes(found, present, RecoveryOutlook::isPromoted);
        Map<String, Set<String>> promotedAfter = nodes(found, after, RecoveryOutlook::isPromoted);
        List<String> starting = resources(found, plan, Placed::starts);
        List<String> continuing = resources(found, plan, placed -> placed.runs() || placed.stuck());
        for (String name : running) {
            if (blocked.contains(name) || waiting.contains(name)) {
                continue;
            }
            if (gainsNode(name, nodesBefore, nodesAfter)) {
                add(actions, gainsNode(name, nodesAfter, nodesBefore) ? Action.MOVE : Action.START, name);
            } else {
                if (starting.contains(name) || !continuing.contains(name)) {
                    add(actions, Action.RESTART, name);
                }
                if (gainsNode(name, nodesAfter, working) && !held.contains(name)) {
                    add(actions, Action.STOP, name);
                }
            }
            if (gainsNode(name, promotedBefore, promotedAfter)) {
                add(actions, Action.PROMOTE, name);
            } else if (promotedBefore.getOrDefault(name, Set.of()).stream().filter(nodesAfter.getOrDefault(name, Set.of())::contains)
                    .anyMatch(node -> !promotedAfter.getOrDefault(name, Set.of()).contains(node))) {
                add(actions, Action.DEMOTE, name);
            }
        }
        List<String> unmanaged = found.unmanaged();
        List<String> stopped = active.stream().filter(name -> !running.contains(name) && !held.contains(name) && !waiting.contains(name)
                && !blocked.contains(name) && !unmanaged.contains(name)).toList();
        List<String> fenced = found.fencing().stream().filter(PendingFencing::canSucceed).map(PendingFencing::node).toList();
        Map<String, List<String>> lastStopped = new LinkedHashMap<>();
        found.survivors().stopping().forEach((name, nodes) -> {
            if (!stopped.contains(name)) {
                lastStopped.put(name, nodes.stream().map(found::host).toList());
            }
        });
        List<String> down = found.fencing().stream().filter(found.survivors()::staysDown).map(PendingFencing::node).toList();
        List<String> disconnected = present.nodes().keySet().stream()
                .filter(name -> found.isOnlineRemote(name) && stops(after.place(name))).toList();
        List<String> unpromoted = after.nodes().keySet().stream().filter(status.state()::needsPrimary).map(found::resource).distinct()
                .filter(name -> !promotedAfter.containsKey(name) && !held.contains(name)).toList();
        List<Remark> remarks = new ArrayList<>();
        add(remarks, Remark.Kind.PRIMARY_LOST, unpromoted.stream().filter(name -> !found.withoutPrimary().contains(name)).toList());
        Map<String, Set<String>> promotedByPlan = nodes(found, plan, RecoveryOutlook::isPromoted);
        add(remarks, Remark.Kind.SCORE_ASSUMED, actions.getOrDefault(Action.PROMOTE, List.of()).stream()
                .filter(name -> gainsNode(name, promotedByPlan, promotedAfter)).toList());
        Map<String, Set<String>> startedByPlan = nodes(found, plan, Placed::starts);
        Map<String, Set<String>> nodesByPlan = nodes(found, plan, Placed::runs);
        List<String> detours = running.stream().filter(name -> !blocked.contains(name) && !waiting.contains(name))
                .filter(name -> gainsNode(name, nodesAfter, startedByPlan) && gainsNode(name, nodesByPlan, nodesAfter)).toList();
        add(remarks, Remark.Kind.DETOUR, detours);
        if (found.fencing().stream().anyMatch(each -> each.canSucceed() && each.target().kind() != Node.Kind.GUEST)) {
            remarks.add(new Remark(Remark.Kind.FENCING_ASSUMED, List.of()));
        } else if (!fenced.isEmpty()) {
            remarks.add(new Remark(Remark.Kind.GUEST_FENCING_ASSUMED, List.of()));
        }
        return new RecoveryOutlook(fenced, actions, stopped, blocked, waiting, lastStopped, down, disconnected, unpromoted, remarks);
    }

    private static boolean stops(@Nullable Placed placed) {
        return placed != null && !placed.runs() && !placed.stuck();
    }

    private static boolean isPromoted(Placed placed) {
        return placed.runs() && placed.role() == Role.PROMOTED;
    }

    private static void add(Map<Action, List<String>> actions, Action action, String resource) {
        actions.computeIfAbsent(action, _ -> new ArrayList<>()).add(resource);
    }

    private static void add(List<Remark> remarks, Remark.Kind kind, List<String> resources) {
        if (!resources.isEmpty()) {
            remarks.add(new Remark(kind, resources));
        }
    }

    private static boolean gainsNode(String resource, Map<String, Set<String>> from, Map<String, Set<String>> to) {
        return !from.getOrDefault(resource, Set.of()).containsAll(to.getOrDefault(resource, Set.of()));
    }

    /// Compares by resource and host, because the numbers of instances do not identify them.
    private static Map<String, Set<String>> nodes(FoundState found, Assignment assignment, Predicate<Placed> which) {
        Map<String, Set<String>> nodes = new HashMap<>();
        assignment.places().forEach((instance, placed) -> {
            if (which.test(placed) && found.isWorkload(instance)) {
                String host = found.host(placed.node().orElseThrow(), assignment);
                nodes.computeIfAbsent(found.resource(instance), _ -> new HashSet<>()).add(host);
            }
        });
        return nodes;
    }

    /// Returns the resources that start or move.
    public List<String> started() {
        return Stream.of(Action.MOVE, Action.START).flatMap(action -> actions.getOrDefault(action, List.of()).stream()).toList();
    }

    private static List<String> resources(FoundState found, Assignment assignment, Predicate<Placed> which) {
        return assignment.places().entrySet().stream().filter(each -> which.test(each.getValue()) && found.isWorkload(each.getKey()))
                .map(each -> found.resource(each.getKey())).distinct().toList();
    }

    /// `Pacemaker fences node2; moves web. db stays blocked.` Empty if nothing is pending.
    public Optional<String> text() {
        return text(List.of());
    }

    /// The same without the remarks that the reader already has.
    public Optional<String> text(List<Remark> stated) {
        List<String> sentences = new ArrayList<>(sentences((names, _) -> Names.listed(names, NAMED)));
        remarks.stream().filter(remark -> !stated.contains(remark)).map(Remark::text).forEach(sentences::add);
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    /// Returns the sentences without the remarks.
    ///
    /// @param naming words a list of names, given the noun for one of them
    public List<String> sentences(BiFunction<List<String>, String, String> naming) {
        List<String> clauses = new ArrayList<>();
        add(clauses, "fences %s", naming.apply(fenced, "node"));
        add(clauses, "stops %s", naming.apply(stopped, "resource"));
        if (!lastStopped.isEmpty()) {
            List<String> hosts = lastStopped.values().stream().flatMap(List::stream).distinct().toList();
            clauses.add("stops %s on %s, which leaves no working instance".formatted(
                    naming.apply(List.copyOf(lastStopped.keySet()), "resource"), naming.apply(hosts, "node")));
        }
        add(clauses, "disconnects %s", naming.apply(disconnected, "node"));
        actions.forEach((action, names) -> add(clauses, action.verb + " %s", naming.apply(names, "resource")));
        List<String> sentences = new ArrayList<>();
        if (!clauses.isEmpty()) {
            sentences.add("Pacemaker %s.".formatted(String.join("; ", clauses)));
        }
        add(sentences, "%s " + Count.form(down.size(), "stays", "stay") + " down.", naming.apply(down, "node"));
        String where = !blocked.isEmpty() && lastStopped.keySet().containsAll(blocked) ? " on the other nodes" : "";
        add(sentences, "%s " + Count.form(blocked.size(), "stays", "stay") + " blocked" + where + ".", naming.apply(blocked, "resource"));
        String failing = fenced.isEmpty() ? " for a fencing that fails." : " for the fencing of another node, which fails.";
        add(sentences, "%s " + Count.form(waiting.size(), "waits", "wait") + failing, naming.apply(waiting, "resource"));
        return sentences;
    }

    private static void add(List<String> texts, String pattern, String names) {
        if (!names.isEmpty()) {
            texts.add(pattern.formatted(names));
        }
    }
}
