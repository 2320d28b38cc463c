package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.RuntimeValue;
import org.quorate.analysis.replicas.PromotionScores;

/// What becomes of a state when the scheduler has its way.
final class Settling {

    /// a few more than guests, their services and promotion need
    private static final int MOST_TRANSITIONS = 6;
    private static final List<Activity.Mark> LASTING = List.of(Activity.Mark.BLOCKED, Activity.Mark.FAILURE_IGNORED);

    private final SchedulingProblem problem;
    private final Optional<ReportedAttributes> reported;

    Settling(SchedulingProblem problem) {
        this(problem, Optional.empty());
    }

    Settling(SchedulingProblem problem, Optional<ReportedAttributes> reported) {
        this.problem = problem;
        this.reported = reported;
    }

    Startup settled(ClusterState start) {
        return settled(start, problem.rules);
    }

    Startup settled(ClusterState start, PlacementRules rules) {
        ClusterState now = start;
        Assignment plan = plan(start, now, rules);
        Map<String, Placed> places = plan.places();
        for (int transition = 1; transition < MOST_TRANSITIONS; transition++) {
            ClusterState reached = next(start, now, plan);
            Assignment following = plan(start, reached, rules);
            if (following.isDeadlocked()) {
                break;
            }
            now = reached;
            plan = following;
            Map<String, Placed> next = CloneNumbers.kept(plan.places(), nodes(places));
            boolean rests = isSame(places, next);
            places = next;
            if (rests) {
                break;
            }
        }
        return new Startup(next(start, now, plan), new Assignment(plan.engine(), withoutDuplicates(places), plan.fenced()));
    }

    /// The scheduler can assign two instances of an anonymous clone to one node. Only one runs there.
    private Map<String, Placed> withoutDuplicates(Map<String, Placed> places) {
        Set<List<String>> seen = new HashSet<>();
        Map<String, Placed> distinct = new LinkedHashMap<>(places);
        distinct.replaceAll((instance, placed) -> placed.runs() && problem.item(instance).filter(Item::isInAnonymousClone)
                .filter(item -> !seen.add(List.of(item.base, placed.node().orElseThrow()))).isPresent()
                ? new Placed(Optional.empty(), Role.STOPPED, List.of(), Optional.of(Reason.INSTANCES), false, false, false) : placed);
        return distinct;
    }

    private ClusterState next(ClusterState start, ClusterState now, Assignment plan) {
        ClusterState reached = running(now, plan);
        List<String> banned = start.banned();
        return banned.isEmpty() ? reached : reached.banning(banned);
    }

    private Assignment plan(ClusterState start, ClusterState now, PlacementRules rules) {
        return Scheduler.assign(problem, start.hasRun() || reported.isPresent() ? now : ReplicaMeta.preferringPrimaries(now), rules);
    }

    private static Map<String, String> nodes(Map<String, Placed> places) {
        Map<String, String> nodes = new HashMap<>();
        places.forEach((instance, placed) -> placed.runsOn().ifPresent(node -> nodes.put(instance, node)));
        return nodes;
    }

    private static boolean isSame(Map<String, Placed> before, Map<String, Placed> after) {
        return after.entrySet().stream().allMatch(entry -> {
            Placed earlier = before.get(entry.getKey());
            return earlier != null && earlier.runsOn().equals(entry.getValue().runsOn()) && earlier.role() == entry.getValue().role();
        });
    }

    ClusterState running(ClusterState before, Assignment assignment) {
        Activity[] running = new Activity[problem.items.size()];
        Arrays.fill(running, Activity.NONE);
        Map<Integer, Map<String, String>> told = new HashMap<>();
        for (Item item : problem.items) {
            Placed placed = assignment.place(item.id);
            int node = item.isPrimitive() && placed != null && placed.runs() ? index(placed.node().orElseThrow()) : -1;
            if (reported.isPresent() && placed != null && placed.reason().equals(Optional.of(Reason.HELD))) {
                running[item.index] = before.activity(item);
            } else if (node < 0) {
                before.activity(item).lock().or(() -> ShutdownLocks.created(before, item))
                        .ifPresent(lock -> running[item.index] = Activity.locked(lock));
            } else {
                Role role = placed.role() == Role.PROMOTED ? Role.PROMOTED : item.top().promotable ? Role.UNPROMOTED : Role.STARTED;
                running[item.index] = continued(before, item, Activity.running(node, role), scored(item, node, assignment));
                String name = problem.nodes.get(node).name();
                if (!item.sets.isEmpty()) {
                    ReplicaMeta.attributes(item, name).forEach((attribute, usual) -> set(told, item, node, node, attribute,
                            before.limits().attributes(name).getOrDefault(attribute, usual)));
                }
                boolean keepsScore = reported.isEmpty() && running[item.index].marks().contains(Activity.Mark.UNFIT);
                if (item.top().promotable && !item.withoutRoles && !keepsScore) {
                    set(told, item, node, scored(item, node, assignment), item.scoreAttribute(),
                            role == Role.PROMOTED ? item.scores.promoted() : ReplicaMeta.score(item, name));
                }
            }
        }
        // An agent without replica states deletes its promotion score when it stops.
        List<Item> scoring = problem.items.stream().filter(item -> item.isPrimitive() && item.top().promotable
                && item.scores.equals(PromotionScores.PLAIN) && !running[item.index].nodes().equals(before.activity(item).nodes())).toList();
        List<NodeState> seen = new ArrayList<>();
        for (SchedulerNode node : problem.nodes) {
            NodeState state = before.node(node.index());
            if (state.attributes().isEmpty() && !told.containsKey(node.index())) {
                seen.add(state);
                continue;
            }
            Map<String, String> attributes = new HashMap<>(state.attributes());
            attributes.keySet().removeAll(problem.toldByAgents);
            scoring.stream().filter(item -> before.activity(item).nodes().contains(node.index()))
                    .forEach(item -> attributes.remove(item.scoreAttribute()));
            attributes.putAll(told.getOrDefault(node.index(), Map.of()));
            seen.add(state.with(attributes));
        }
        return before.consistent(seen, List.of(running));
    }

    /// Adds what the status says of an instance for as long as it stays on its node.
    private Activity continued(ClusterState before, Item item, Activity running, int scoreHolder) {
        Activity was = before.activity(item);
        if (!was.nodes().containsAll(running.nodes())) {
            return running;
        }
        Activity continued = running;
        for (Activity.Mark mark : LASTING) {
            continued = was.marks().contains(mark) ? continued.marked(mark) : continued;
        }
        boolean isRecorded = (reported.isPresent() || was.marks().contains(Activity.Mark.UNFIT))
                && !was.marks().contains(Activity.Mark.STOP);
        boolean isUnfit = isRecorded && running.role() == Role.UNPROMOTED && before.forbidsPromotion(item, scoreHolder);
        return isUnfit ? continued.marked(Activity.Mark.UNFIT) : continued;
    }

    private int index(String node) {
        return problem.node(node).map(SchedulerNode::index).orElse(-1);
    }

    /// Sets a transient attribute, unless the agent keeps the value in the configuration.
    private void set(Map<Integer, Map<String, String>> told, Item item, int node, int holder, String name, String usual) {
        if (!(problem.nodes.get(holder).attributes().containsKey(name) && RuntimeValue.isPermanentAttribute(name))) {
            Optional<String> value = reported.isPresent() ? reported.get().value(item, node, holder, name, usual) : Optional.of(usual);
            value.ifPresent(text -> told.computeIfAbsent(holder, _ -> new HashMap<>()).put(name, text));
        }
    }

    /// The node that has a promotion score: the host of the container, if a bundle says so.
    ///
    /// Source: lib/pengine/common.c (`pe_node_attribute_calculated`)
    private int scored(Item item, int node, Assignment assignment) {
        Item connection = problem.connections[node];
        boolean ofHost = "host".equals(item.meta.get("container-attribute-target")) && connection != null && connection.container != null;
        return !ofHost ? node : Optional.ofNullable(assignment.place(connection.container.id)).flatMap(Placed::runsOn).flatMap(problem::node)
                .map(SchedulerNode::index).orElse(node);
    }
}
