package org.quorate.simulate.whatif.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.model.Resource;
import org.quorate.simulate.schedule.BundleReplica;
import org.quorate.simulate.schedule.Decision;
import org.quorate.simulate.schedule.FailureResponse;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.fencing.GuestFencing.Method;
import org.quorate.simulate.whatif.outage.FailedOperations;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Reads from the scheduler's input which guest nodes are fenced, and from the fencing plan how.
///
/// Source: lib/pacemaker/pcmk_sched_fencing.c (`pcmk__fence_guest`)
final class FencedGuests {

    private final Facts facts;
    private final FencingPlan plan;
    private final Decision decision;
    private final SchedulingProblem problem;
    private final ClusterCondition before;

    FencedGuests(Facts facts, FencingPlan plan, Decision decision) {
        this.facts = facts;
        this.plan = plan;
        this.decision = decision;
        problem = decision.problem();
        before = plan.failures().condition();
    }

    List<GuestFencing> all() {
        List<GuestFencing> guests = new ArrayList<>();
        for (String node : problem.nodeNames()) {
            fencing(node).ifPresent(guests::add);
        }
        return guests;
    }

    /// Empty if the node is no guest that needs fencing, or if it is lost with a host that no node tries to fence.
    private Optional<GuestFencing> fencing(String node) {
        String container = problem.container(node).orElse(null);
        String host = container == null ? null : before.placement().get(container);
        if (container == null || host == null || !needsFencing(node, container)) {
            return Optional.empty();
        }
        Resource resource = facts.resources().find(problem.owner(container)).orElseThrow();
        String label = problem.replicaOf(container).map(BundleReplica::label).orElse(node);
        return method(node, container, host).map(method -> new GuestFencing(node, label, resource.id(), container, host, method));
    }

    private Optional<Method> method(String node, String container, String host) {
        Optional<Boolean> isHostFenced = isFenced(host, node);
        if (isHostFenced.isPresent()) {
            return Optional.of(!problem.isFencedAfterHost(node, host) ? Method.ASSUMED
                    : isHostFenced.get() ? Method.HOST_FENCING : Method.HOST_UNFENCEABLE);
        }
        if (plan.situation().isAbsent(host) && !plan.situation().left().contains(host)) {
            return Optional.empty();
        }
        FailureResponse response = plan.situation().banned().contains(container)
                ? FailedOperations.monitorResponse(facts, before, container).orElse(FailureResponse.RECOVERED)
                : FailureResponse.RECOVERED;
        if (before.isBlocked(container) || response == FailureResponse.BLOCKED) {
            return Optional.of(Method.STOP_BLOCKED);
        }
        return response == FailureResponse.IGNORED ? Optional.empty() : Optional.of(Method.STOP);
    }

    /// The scheduler's input has only a ban or a block for a VM that has failed for good.
    private boolean needsFencing(String node, String container) {
        return decision.input().node(node).reset() || plan.situation().banned().contains(container) || before.isBlocked(container);
    }

    /// Whether the fencing of a host succeeds; empty if the DC does not request it. The host of a bundle can be a guest node.
    private Optional<Boolean> isFenced(String host, String guest) {
        if (problem.container(host).isPresent() && !host.equals(guest)) {
            return fencing(host).map(GuestFencing::isPossible);
        }
        return plan.duties().stream().filter(duty -> duty.target().name().equals(host))
                .filter(duty -> plan.isQuorate() || !duty.target().isClusterNode()).map(FencingPlan.Duty::isPossible).findFirst();
    }
}
