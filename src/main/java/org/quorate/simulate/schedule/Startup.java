package org.quorate.simulate.schedule;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;

/// A cluster that has started from nothing and come to rest: plan after plan, since guest nodes, promotion scores and the attributes that
/// agents set are there only when something runs.
///
/// @param state      what is up and what runs where
/// @param assignment the last plan's word on every instance, by the numbers of the first start
public record Startup(ClusterState state, Assignment assignment) {

    public static Startup of(SchedulingProblem problem) {
        return of(problem, PathLimits.NONE);
    }

    public static Startup of(SchedulingProblem problem, PathLimits limits) {
        return new Settling(problem).settled(ClusterState.fresh(problem).limitedBy(limits));
    }

    /// Settles a state in which agents set their usual attributes and scores.
    public static Startup from(ClusterState state) {
        return new Settling(state.problem()).settled(state);
    }

    /// Settles a state in which agents change nothing unless their resource starts or stops.
    public static Startup asReported(ClusterState state) {
        return new Settling(state.problem(), Optional.of(new ReportedAttributes(state))).settled(state);
    }

    /// The moment at which this cluster has got another configuration: everything still runs where it ran.
    public ClusterState given(SchedulingProblem later) {
        XmlElement configured = StatusWriting.cib(ClusterState.fresh(later).quorate(state.hasQuorum()));
        Map<String, String> attributes = new HashMap<>(configured.attributes());
        state.problem().cib().attribute("dc-uuid").filter(id -> later.nodes.stream().anyMatch(node -> node.id().equals(id)))
                .ifPresent(id -> attributes.put("dc-uuid", id));
        Stream<XmlElement> configuration = configured.children().stream().filter(child -> !child.name().equals("status"));
        Stream<XmlElement> status = StatusWriting.cib(state).children().stream().filter(child -> child.name().equals("status"))
                .map(old -> new XmlElement(old.name(), old.attributes(), old.children().stream().map(each -> renumbered(each, later))
                        .toList()));
        return StatusReading.of(new XmlElement("cib", attributes, Stream.concat(configuration, status).toList()),
                later.agents());
    }

    /// A state is found by the node's id, but belongs to its name.
    private static XmlElement renumbered(XmlElement nodeState, SchedulingProblem later) {
        Map<String, String> attributes = new HashMap<>(nodeState.attributes());
        nodeState.attribute("uname").flatMap(later::node).ifPresent(node -> attributes.put("id", node.id()));
        return attributes.equals(nodeState.attributes()) ? nodeState : new XmlElement(nodeState.name(), attributes, nodeState.children());
    }

    /// This cluster when it has got another configuration and come to rest again.
    public Startup changedTo(SchedulingProblem later) {
        return from(given(later));
    }
}
