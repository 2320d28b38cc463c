package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlElement;

/// What the `<status>` section of a CIB reports, before any pending action.
///
/// @param plan    the scheduler's next transition, if all fencing succeeds
/// @param targets the nodes that must be fenced
/// @param banningProbes the results, such as "not installed", that are no failure, but keep a resource off an otherwise allowed node
public record ReportedStatus(ClusterState state, List<FailedOperation> failures, Assignment plan, List<FenceTarget> targets,
        List<FailedOperation> banningProbes) {

    /// what a CIB says of itself, and not of its configuration
    private static final List<String> OF_THE_MOMENT = List.of("have-quorum", "no-quorum-panic", "dc-uuid", "execution-date");

    /// @param cib with the status; the configuration is that of the design, with the state that agents have written into this CIB
    public static ReportedStatus of(Facts facts, XmlElement cib) {
        Facts withAgentState = AgentState.applied(facts, cib);
        ReportedStatus status = read(withAgentState, cib, Set.of());
        // An agent that needs fencing refuses only to start. Other refusals can follow from an edit that restarts the resource.
        List<String> started = status.resources(item -> item.refusal == Reason.REFUSED && !status.state.activity(item).nodes().isEmpty());
        return started.isEmpty() ? status : read(withAgentState, cib, Set.copyOf(started));
    }

    private static ReportedStatus read(Facts facts, XmlElement cib, Set<String> started) {
        XmlElement configured = SchedulingProblem.cib(facts, Map.of(), started);
        Map<String, String> attributes = new HashMap<>(configured.attributes());
        OF_THE_MOMENT.forEach(name -> cib.attribute(name).ifPresent(value -> attributes.put(name, value)));
        XmlElement status = new CibTree(cib).status().orElseThrow(() -> new IllegalArgumentException("the CIB has no status"));
        StatusReading.Result read = StatusReading.withFailures(
                new XmlElement("cib", attributes, List.of(configured.children().getFirst(), status)), facts.agents());
        SchedulingProblem problem = read.state().problem();
        Work work = new Work(problem, read.state(), problem.initialIn(read.state()), problem.rules);
        Assignment plan = Scheduler.run(work);
        return new ReportedStatus(read.state(), read.failures(), plan, new FenceTargets(work, read.failures()).all(), read.banningProbes());
    }

    public SchedulingProblem problem() {
        return state.problem();
    }

    /// Where the status has each instance, also on an unclean node. One that is active on several nodes is placed on the first, and
    /// [Placed#before] lists all. A stopped instance has a reason unless the next transition starts it.
    public Assignment present() {
        Map<String, Placed> places = new LinkedHashMap<>();
        plan.places().forEach((instance, planned) -> {
            Role role = problem().item(instance).map(item -> state.activity(item).role()).orElse(Role.STOPPED);
            Optional<String> node = planned.before().stream().findFirst();
            boolean staysStopped = node.isEmpty() && !planned.runs();
            places.put(instance, staysStopped ? planned
                    : new Placed(node, node.isEmpty() ? Role.STOPPED : role, planned.before(), Optional.empty(), false, false, false));
        });
        return new Assignment(plan.engine(), places, List.of());
    }

    /// Returns the resources that Pacemaker neither stops nor recovers after a failure.
    public List<String> blocked() {
        return resources(item -> state.activity(item).marks().contains(Activity.Mark.BLOCKED));
    }

    /// Returns the resources that are configured as unmanaged, or run on a node in maintenance.
    public List<String> unmanaged() {
        return resources(item -> !item.orphan && !state.isManaged(item) && !state.activity(item).marks().contains(Activity.Mark.BLOCKED));
    }

    /// Returns the promotable resources that are active without a promoted instance.
    public List<String> withoutPrimary() {
        List<String> promoted = resources(item -> state.activity(item).role() == Role.PROMOTED);
        return resources(item -> !state.activity(item).nodes().isEmpty() && state.needsPrimary(item.id)).stream()
                .filter(name -> !promoted.contains(name)).toList();
    }

    /// Whether a node has a promotion score for an instance that is not negative.
    public boolean allowsPromotion(String instance, String node) {
        return !state.forbidsPromotion(problem().item(instance).orElseThrow(), problem().node(node).orElseThrow().index());
    }

    /// Whether an instance is in the middle of a live migration, during which it counts as active on both nodes.
    public boolean isMigrating(String instance) {
        return problem().item(instance).flatMap(item -> state.activity(item).migration()).isPresent();
    }

    /// Whether a node is the inside of a bundle's container.
    public boolean isOfBundle(String node) {
        return problem().node(node).filter(SchedulerNode::ofBundle).isPresent();
    }

    private List<String> resources(Predicate<Item> which) {
        List<String> names = new ArrayList<>();
        for (Item item : problem().items) {
            if (item.isPrimitive() && !problem().isImplied(item.id) && which.test(item)) {
                names.add(problem().owner(item.id));
            }
        }
        return names.stream().distinct().toList();
    }
}
