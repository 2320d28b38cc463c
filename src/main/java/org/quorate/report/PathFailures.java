package org.quorate.report;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Routes;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.model.Primitive;
import org.quorate.model.SiteLink;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.event.Event;

/// Chooses the cable failures that acceptance tests should include: one of each kind that the design's flows depend on.
final class PathFailures {

    private final Facts facts;
    private final Map<String, String> placement;

    PathFailures(Facts facts, Map<String, String> placement) {
        this.facts = facts;
        this.placement = placement;
    }

    /// Returns the events by the titles of their tests.
    Map<String, Event> byTitle() {
        Map<String, Event> events = new LinkedHashMap<>();
        siteLink().ifPresent(link -> events.put("A site link fails", new Event.Fail(link)));
        storagePort().ifPresent(port -> events.put("One of several storage paths fails", new Event.Fail(port)));
        pingTarget().ifPresent(target -> events.put("A node loses a ping target", new Event.Reachability(target, true)));
        return events;
    }

    private Optional<Part> siteLink() {
        return facts.nodes().clusterNodes().stream().limit(1).flatMap(node -> Flows.of(facts).of(node).stream())
                .flatMap(flow -> Routes.of(facts).of(flow).chains().stream()).flatMap(List::stream)
                .filter(part -> facts.topology().find(part.element(), SiteLink.class).isPresent()).findFirst();
    }

    /// The last path is not pulled, because that can damage data.
    private Optional<Part> storagePort() {
        return running(Flow.Purpose.STORAGE).map(flow -> Routes.of(facts).of(flow, placement))
                .flatMap(route -> route.paths().stream().filter(path -> path.from().network().equals(path.to().network()))
                        .flatMap(path -> path.from().attachment().stream()).flatMap(own -> own.ports().stream())
                        .filter(port -> route.isOpen(FaultTree.of(facts).outage(List.of(port)))))
                .findFirst();
    }

    /// Prefers a node with a floating IP address, so that the test shows the move.
    private Optional<Unreachable> pingTarget() {
        List<String> holders = running(Flow.Purpose.CLIENTS).map(flow -> flow.destinations().getFirst().name()).toList();
        return running(Flow.Purpose.CONNECTIVITY_TEST).sorted(Comparator.comparing(flow -> !holders.contains(flow.source().name())))
                .flatMap(flow -> flow.destinations().getFirst().address().stream()
                        .map(address -> new Unreachable(address, Optional.of(flow.source().name()))))
                .findFirst();
    }

    private Stream<Flow> running(Flow.Purpose purpose) {
        return placement.entrySet().stream().flatMap(instance -> flows(instance.getKey(), instance.getValue()).stream())
                .filter(flow -> flow.purpose() == purpose);
    }

    private List<Flow> flows(String instance, String node) {
        return facts.resources().find(Assignment.resource(instance)).orElse(null) instanceof Primitive resource
                ? facts.nodes().find(node).map(holder -> Flows.of(facts).of(resource, holder)).orElse(List.of()) : List.of();
    }
}
