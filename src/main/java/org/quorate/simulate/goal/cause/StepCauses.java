package org.quorate.simulate.goal.cause;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Names;

/// Explains what is wrong after any step of a scenario, which need not be a failure that goals are checked against.
public record StepCauses(WhatIf whatIf, Outcome outcome) {

    /// @param effect that of the step, in which the service is down
    public CauseChain ofService(String service, ServiceEffect effect) {
        return new CauseTracer(whatIf, new GoalTrial(service, List.of(), "", failure(), effect), outcome).trace(false);
    }

    public CauseChain ofQuorum() {
        return cluster().withoutQuorum(Optional.empty());
    }

    /// @param node a lost node that is not fenced. If it only waits for another one, that one is the cause
    public CauseChain ofFencing(String node) {
        ClusterCauses cluster = cluster();
        Optional<FencingOutcome> own = outcome.fenced().stream().filter(each -> each.node().equals(node)).findFirst();
        return own.filter(each -> !(each.reason() instanceof FencingReason.Behind)).or(cluster::unfenced).or(() -> own)
                .map(cluster::withoutFencing).orElseGet(() -> cluster.withoutFencing(node));
    }

    /// @param warning about a fence race, or about resources that can run twice
    public CauseChain ofWarning(Warning warning) {
        return cluster().of(warning);
    }

    private ClusterCauses cluster() {
        return new ClusterCauses(whatIf.facts(), outcome, new ChainBuilder(whatIf, outcome.after().outage(whatIf.facts()), failure()));
    }

    private GoalFailure failure() {
        List<Event> events = outcome.events();
        return new GoalFailure(events, events.stream().map(whatIf.words()::of).toList(),
                Names.listed(events.stream().map(whatIf.words()::phrase).toList()));
    }
}
