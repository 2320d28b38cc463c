package org.quorate.simulate.sweep;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.model.Ordered;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.reach.Unavailable;

/// The impact when one ping target is unreachable. A target is a single failure even if it is not an object of the design.
///
/// @param by          the resources that ping it
/// @param lost        the resources that stay stopped
/// @param unavailable the instances that run but cannot serve, each with the reason
public record Pinged(String address, List<String> by, List<String> lost, Map<String, String> unavailable) {

    public Pinged {
        by = List.copyOf(by);
        lost = List.copyOf(lost);
        unavailable = Ordered.copyOf(unavailable);
    }

    public static List<Pinged> of(WhatIf whatIf) {
        Facts facts = whatIf.facts();
        Map<String, Set<String>> targets = new LinkedHashMap<>();
        facts.primitives(AgentTrait.PING).forEach(ping -> facts.nodes().all().stream().limit(1)
                .flatMap(node -> Flows.of(facts).of(ping, node).stream()).flatMap(flow -> flow.destinations().getFirst().address().stream())
                .forEach(address -> targets.computeIfAbsent(address, _ -> new LinkedHashSet<>()).add(ping.name())));
        return targets.entrySet().stream().map(each -> simulate(whatIf, each.getKey(), List.copyOf(each.getValue()))).toList();
    }

    private static Pinged simulate(WhatIf whatIf, String address, List<String> by) {
        Outcome outcome = whatIf.next(whatIf.running(), List.of(new Event.Reachability(new Unreachable(address, Optional.empty()), true)));
        ImpactStage results = ImpactStage.after(whatIf, outcome);
        List<String> lost = results.units().stream().filter(unit -> results.cause(unit).isEmpty())
                .flatMap(unit -> results.downMembers(unit).stream()).toList();
        return new Pinged(address, by, lost, Unavailable.reasons(outcome.unavailable()));
    }
}
