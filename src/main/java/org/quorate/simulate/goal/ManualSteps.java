package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceActions;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Ranges;

/// Lists the nodes, replicas and fail counts that need an administrator after a return or a cold start.
final class ManualSteps {

    private static final Set<FenceAgent> SWITCHES_POWER =
            Set.of(FenceAgent.CONTROLLER, FenceAgent.OUTLET, FenceAgent.CHASSIS, FenceAgent.HYPERVISOR, FenceAgent.SBD);

    /// @param service empty: it concerns every service that the failure affects
    private record Step(Optional<String> service, String text) {
    }

    private final Facts facts;
    private final List<Step> steps = new ArrayList<>();

    /// @param fenced  the fencing before the return
    /// @param outcome that of the return or the cold start
    ManualSteps(WhatIf whatIf, List<FencingOutcome> fenced, Outcome outcome) {
        facts = whatIf.facts();
        fenced.stream().filter(FencingOutcome::possible).forEach(this::addFenced);
        ClusterCondition after = outcome.after();
        List<String> missing = disconnected(whatIf.running(), outcome);
        addRemoteNodes(missing, outcome);
        for (FormerPrimary former : after.former()) {
            if (after.running().node(former.node()).online()) {
                add(former.resource(), "%s stays stopped on %s until %s.".formatted(former.resource(), former.node(), former.until()));
            }
        }
        addFailCounts(after, missing);
    }

    /// Returns sentences.
    List<String> of(String service) {
        return steps.stream().filter(step -> step.service().map(service::equals).orElse(true)).map(Step::text).distinct().toList();
    }

    private void addFenced(FencingOutcome fencing) {
        List<FenceDevice> devices = fencing.devices().stream().flatMap(name -> facts.fencing().device(name).stream()).toList();
        if (devices.stream().anyMatch(device -> SWITCHES_POWER.contains(device.agent()))) {
            FenceActions.offOption(devices, facts.topology().cluster()).ifPresent(
                    option -> add(fencing.node(), "%s stays off until it is powered on (%s=off).".formatted(fencing.node(), option)));
        }
        boolean needsCleanSlot = facts.topology().cluster().sbd().map(sbd -> sbd.options().get("SBD_STARTMODE")).filter("clean"::equals)
                .isPresent();
        if (needsCleanSlot && devices.stream().anyMatch(device -> device.agent() == FenceAgent.SBD)) {
            add(fencing.node(), "%s does not rejoin until its SBD slot is cleared (SBD_STARTMODE=clean).".formatted(fencing.node()));
        }
    }

    /// Returns the remote nodes whose hosts work, but that are not connected.
    private List<String> disconnected(ClusterCondition usual, Outcome outcome) {
        ClusterCondition after = outcome.after();
        return facts.nodes().of(Node.Kind.REMOTE).filter(after.outage(facts)::works).map(Node::name)
                .filter(name -> outcome.isQuorate() && usual.placement().containsKey(name) && !after.placement().containsKey(name))
                .toList();
    }

    /// A warning also tells the remedy.
    private void addRemoteNodes(List<String> missing, Outcome outcome) {
        List<String> texts =
                outcome.warnings().stream().filter(each -> each.danger() == Warning.Danger.DISCONNECTED).map(Warning::text).toList();
        texts.forEach(text -> steps.add(new Step(Optional.empty(), text)));
        if (texts.isEmpty() && !missing.isEmpty()) {
            steps.add(new Step(Optional.empty(), "Pacemaker does not connect to %s again.".formatted(Ranges.of(missing))));
        }
    }

    /// A fail count with a `failure-timeout` expires by itself. Former primaries and missing remote nodes have a sentence already.
    private void addFailCounts(ClusterCondition after, List<String> missing) {
        Set<String> named = new HashSet<>(missing);
        after.former().forEach(former -> named.add(former.resource()));
        after.running().later().failedResources().stream().filter(resource -> !named.contains(resource))
                .forEach(resource -> add(resource, "The fail count of %1$s stays until pcs resource cleanup %1$s.".formatted(resource)));
    }

    private void add(String subject, String text) {
        Optional<String> service = facts.resources().find(subject).map(each -> facts.resources().outermost(each).name())
                .filter(Services.of(facts).names()::contains);
        steps.add(new Step(service, text));
    }
}
