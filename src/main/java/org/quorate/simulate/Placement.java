package org.quorate.simulate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.model.Cluster;
import org.quorate.model.NvSet;
import org.quorate.model.Ordered;
import org.quorate.model.Value;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.ReportedStatus;
import org.quorate.simulate.schedule.Role;
import org.quorate.simulate.schedule.SchedulingProblem;

/// Where every resource instance runs in the [StartState]. The one placement that drawing, rules, what-if and exports read.
///
/// @param nodes resource instance, named as `crm_simulate` names it (`web`, `ping:0`), to node name; empty: it would not run.
///              Of a clone's instances only those are listed that find a node, or the first if none does; the connections
///              that Pacemaker makes for guest nodes are not
/// @param idle  why those that do not run do not
/// @param promoted the instances that have this role
public record Placement(Map<String, Optional<String>> nodes, List<Idle> idle, Set<String> promoted) {

    public Placement {
        nodes = Ordered.copyOf(nodes);
        idle = List.copyOf(idle);
        promoted = Set.copyOf(promoted);
    }

    public Placement(Map<String, Optional<String>> nodes) {
        this(nodes, List.of(), Set.of());
    }

    public static Placement estimate(Facts facts) {
        return facts.keep(Placement.class, StartState.of(facts)::placement);
    }

    /// Where everything will run once something can fence. Until then Pacemaker starts nothing, and fencing is drawn last as a rule.
    public static Placement onceFenced(Facts facts) {
        return estimate(startable(facts));
    }

    /// Where the views draw each instance: [StartState#present], or [#onceFenced] for a design without fencing.
    public static Placement drawn(Facts facts) {
        return StartState.of(startable(facts)).present();
    }

    /// Whether views show a fresh start as if there were a fence device. An imported status is shown as it is.
    public static boolean assumesFencing(Facts facts) {
        return !StartState.of(facts).isImported() && estimate(facts).waitsForFencing();
    }

    public static Facts startable(Facts facts) {
        return assumesFencing(facts) ? withFencing(facts) : facts;
    }

    /// Returns the facts of the same cluster with a watchdog, which lets Pacemaker start resources without a fence device.
    public static Facts withFencing(Facts facts) {
        return facts.keep(Facts.class, "with fencing", () -> {
            Cluster cluster = facts.topology().cluster();
            List<NvSet> properties = NvSet.with(cluster.properties(), "have-watchdog", Optional.of(Value.of("true")));
            return Facts.of(facts.topology().withCluster(cluster.withProperties(properties)));
        });
    }

    /// Whether nothing starts because fencing is enabled and nothing can fence.
    public boolean waitsForFencing() {
        return idle.stream().anyMatch(each -> each.reason() == Reason.NO_FENCING_DEVICE);
    }

    /// An assignment's places, without the instances and connections that nobody would look for.
    public static Placement of(SchedulingProblem problem, Assignment assignment) {
        Map<String, Optional<String>> nodes = new LinkedHashMap<>();
        assignment.places().forEach((instance, placed) -> {
            if (!problem.isImplied(instance) && (placed.runs() || !problem.isSpare(instance, assignment))) {
                nodes.put(instance, placed.runsOn());
            }
        });
        List<String> stopped = nodes.entrySet().stream().filter(entry -> entry.getValue().isEmpty()).map(Map.Entry::getKey).toList();
        return new Placement(nodes, StopChains.among(stopped, problem, assignment.places()), assignment.places().entrySet().stream()
                .filter(each -> each.getValue().runs() && each.getValue().role() == Role.PROMOTED).map(Map.Entry::getKey).collect(Collectors.toSet()));
    }

    /// A resource that is about to start has no reason to be idle.
    static Placement present(ReportedStatus status) {
        Placement present = of(status.problem(), status.present());
        Set<String> stopped = present.idle.stream().map(Idle::resource).collect(Collectors.toSet());
        List<Idle> idle = of(status.problem(), status.plan()).idle.stream().filter(each -> stopped.contains(each.resource())).toList();
        return new Placement(present.nodes, idle, present.promoted);
    }

    /// The node of an instance; empty when it would not run or does not exist.
    public Optional<String> node(String instance) {
        return nodes.getOrDefault(instance, Optional.empty());
    }

    /// The resources that the cluster leaves alone. No configuration says whether they run.
    public List<String> unmanaged() {
        return idle.stream().filter(each -> each.root() == Reason.UNMANAGED).map(Idle::resource).toList();
    }
}
