package org.quorate.lab.compare;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.cib.XmlElement;
import org.quorate.lab.Lab;
import org.quorate.lab.LabPlan;
import org.quorate.lab.LabState;
import org.quorate.lab.Observation;
import org.quorate.model.Bundle;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.model.TargetVersions;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.fencing.PendingRecovery;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Predicts the steps that a lab performs, and compares the results. Not thread-safe.
public final class LabComparison {

    private final Facts facts;
    private final WhatIf whatIf;
    private final StepComparison start;
    private ClusterCondition condition;
    private List<StepComparison.ResourceRow> earlier = List.of();

    /// @param cib the lab's CIB. If Pacemaker has chosen other nodes at the start, later predictions begin with its placement
    LabComparison(Facts facts, LabState started, Optional<XmlElement> cib) {
        this.facts = facts;
        WhatIf fresh = WhatIf.of(facts, Engine.BUILT_IN);
        start = compare(fresh.next(fresh.running(), List.of()), started);
        whatIf = cib.filter(_ -> start.resources().stream().anyMatch(row -> row.agreement() != Agreement.SAME))
                .map(live -> WhatIf.now(facts, Engine.BUILT_IN, PendingRecovery.of(facts, live).completed())).orElse(fresh);
        condition = whatIf.running();
        earlier = start.resources().stream()
                .map(row -> new StepComparison.ResourceRow(row.resource(), row.observed(), row.observed(), Agreement.SAME)).toList();
    }

    /// Begins with a lab that has just started, and predicts for the Pacemaker release that it runs.
    public static LabComparison of(LabPlan plan, Lab lab) throws IOException {
        Design installed = plan.design().withTarget(new TargetVersions(Optional.of(lab.pacemaker()), Optional.empty()));
        return new LabComparison(Facts.of(installed.topology()), lab.state(), Optional.of(lab.cib()));
    }

    /// Returns the comparison before any event.
    public StepComparison start() {
        return start;
    }

    /// @param observed the stable state after the events
    public StepComparison next(List<Event> events, LabState observed) {
        StepComparison step = compare(predict(events), observed);
        condition = step.predicted().after();
        earlier = step.resources();
        return step;
    }

    /// Predicts the next step without advancing to it.
    public Outcome predict(List<Event> events) {
        return whatIf.next(condition, events);
    }

    /// Returns the instances that run, but cannot serve. Any thread may call this.
    public List<Unavailable> unavailable(LabState observed) {
        return new ObservedStep(facts, List.of(), start.predicted(), observed).unavailable();
    }

    public StepComparison compare(Outcome outcome, LabState observed) {
        List<LabState.Fenced> predicted = Snapshot.of(facts, List.of(outcome), 0).targets().stream()
                .filter(each -> !(each.fencing().reason() instanceof FencingReason.Behind))
                .map(each -> new LabState.Fenced(each.fencing().node(), each.fencing().possible(), each.fencing().level(),
                        each.fencing().devices(), each.at())).toList();
        List<StepComparison.FencingRow> fencing = Stream
                .concat(observed.fenced().stream().filter(each -> !wasDisconnected(each.node()) && !isFailureOfRival(each, outcome)),
                        predicted.stream())
                .map(LabState.Fenced::node)
                .distinct().map(node -> new StepComparison.FencingRow(node, find(predicted, node), find(observed.fenced(), node))).toList();
        List<Unavailable> unavailable = new ObservedStep(facts, List.of(), outcome, observed).unavailable();
        List<StepComparison.ResourceRow> rows = facts.topology().all(Primitive.class)
                .filter(each -> !facts.isFenceDevice(each) && !(facts.resources().outermost(each) instanceof Bundle))
                .map(each -> row(each, outcome, observed, unavailable)).toList();
        return new StepComparison(outcome, observed, fencing, new Ties(facts, outcome, earlier).mark(rows),
                new Interruptions(outcome, observed, earlier).rows(Services.of(facts)));
    }

    /// If no partition can fence another, the prediction lists the attempts of one, and its warning covers those of the others.
    private static boolean isFailureOfRival(LabState.Fenced fenced, Outcome outcome) {
        return !fenced.succeeded() && outcome.warnings().stream().anyMatch(Warning.NobodyCanFence.class::isInstance);
    }

    /// With `reconnect_interval`, Pacemaker keeps fencing a remote node that was lost in an earlier step.
    private boolean wasDisconnected(String node) {
        return facts.nodes().of(Node.Kind.REMOTE).anyMatch(remote -> remote.name().equals(node))
                && earlier.stream().anyMatch(row -> row.resource().equals(node) && row.observed().nodes().isEmpty());
    }

    private static Optional<LabState.Fenced> find(List<LabState.Fenced> all, String node) {
        return all.stream().filter(each -> each.node().equals(node)).findFirst();
    }

    /// The lab sees only when a resource runs, so the predicted downtime omits the wait of its clients.
    private StepComparison.ResourceRow row(Primitive primitive, Outcome outcome, LabState state, List<Unavailable> unavailable) {
        String resource = primitive.name();
        List<LabState.Instance> seen = state.instancesOf(resource);
        List<Fate> fates = outcome.fates().stream().filter(fate -> fate.resource().equals(resource)).toList();
        // A prediction leaves open whether a blocked instance still runs on its node.
        List<LabState.Instance> expected = fates.stream().filter(fate -> !outcome.after().silent().contains(fate.instance()))
                .flatMap(fate -> fate.turn() == Turn.BLOCKED
                        ? seen.stream().filter(each -> fate.from().equals(Optional.of(each.node())))
                        : fate.to().stream().map(node -> new LabState.Instance(resource, node, fate.role().after()))).toList();
        boolean isBlocked = fates.stream().anyMatch(fate -> fate.turn() == Turn.BLOCKED);
        StepComparison.Place predicted = place(expected, isBlocked ? unavailable : outcome.unavailable(),
                fates.stream().flatMap(fate -> Stream.ofNullable(outcome.downtimes().get(fate.instance()))).map(Downtime::untilRunning)
                        .max(Long::compare));
        StepComparison.Place observed =
                place(seen, unavailable, downtime(resource, state).filter(_ -> !seen.isEmpty() && !outcome.events().isEmpty()));
        boolean recoversAnyway = isBlocked && fates.size() == 1 && observed.downtime().isPresent();
        return new StepComparison.ResourceRow(resource, predicted, observed, Agreement.of(predicted.isSameAs(observed) && !recoversAnyway));
    }

    private static StepComparison.Place place(List<LabState.Instance> instances, List<Unavailable> unavailable, Optional<Long> downtime) {
        List<String> notServing = instances.stream()
                .filter(own -> unavailable.stream()
                        .anyMatch(each -> each.resource().equals(own.resource()) && each.node().equals(own.node())))
                .map(LabState.Instance::node).sorted().toList();
        return new StepComparison.Place(instances.stream().map(LabState.Instance::node).sorted().toList(),
                instances.stream().filter(LabState.Instance::promoted).map(LabState.Instance::node).sorted().toList(), notServing,
                downtime);
    }

    /// As in predictions, a failure counts from the events, and an orderly stop from its beginning. A node that loses quorum
    /// has failed.
    static Optional<Long> downtime(String resource, LabState state) {
        Optional<Long> since = Optional.empty();
        Optional<Long> downtime = Optional.empty();
        for (Observation each : state.observations().stream().filter(one -> one.subject().equals(resource)).toList()) {
            switch (each.kind()) {
                case CRASHED -> since = since.or(() -> Optional.of(0L));
                case STOPPING, DEMOTED -> since = since.or(() -> Optional.of(hasLostQuorum(each.node(), state) ? 0 : each.millis()));
                case STARTED, PROMOTED -> downtime = since.map(millis -> each.millis() - millis);
                default -> {
                }
            }
        }
        return downtime;
    }

    private static boolean hasLostQuorum(String node, LabState state) {
        return state.observations().stream().anyMatch(each -> each.kind() == Observation.Kind.QUORUM_LOST && each.node().equals(node));
    }
}
