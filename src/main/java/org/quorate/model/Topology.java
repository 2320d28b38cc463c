package org.quorate.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The meaning of a design, without its picture: rules, analysis, simulation and export read this and nothing else.
///
/// @param ownAgents the descriptions of agents from the user's profile, by agent name. A design file does not store them.
/// @param target    the versions in the design's [Info]. [Design] sets them, so that every derived topology has them.
public record Topology(Elements elements, Cluster cluster, Intentions intentions, Map<String, String> ownAgents, TargetVersions target) {

    public static final Topology EMPTY = new Topology(Elements.EMPTY, Cluster.EMPTY, Intentions.NONE);

    public Topology {
        ownAgents = Ordered.copyOf(ownAgents);
    }

    public Topology(Elements elements, Cluster cluster, Intentions intentions) {
        this(elements, cluster, intentions, Map.of(), TargetVersions.NONE);
    }

    public Topology withTarget(TargetVersions newTarget) {
        return newTarget.equals(target) ? this : new Topology(elements, cluster, intentions, ownAgents, newTarget);
    }

    public Topology withOwnAgents(Map<String, String> newAgents) {
        return newAgents.equals(ownAgents) ? this : new Topology(elements, cluster, intentions, newAgents, target);
    }

    public Topology withElements(Elements newElements) {
        return new Topology(newElements, cluster, intentions, ownAgents, target);
    }

    public Topology withCluster(Cluster newCluster) {
        return new Topology(elements, newCluster, intentions, ownAgents, target);
    }

    /// Returns the cluster's settings and its objects, which together contain every part of the CIB.
    public List<Object> configuration() {
        return Stream.<Object>concat(Stream.of(cluster), all(ClusterElement.class)).toList();
    }

    /// Applies a function to each part of the [#configuration], at any depth.
    public Topology withParts(UnaryOperator<Object> change) {
        Topology changed = withCluster(Components.replaced(cluster, change));
        return changed.withElements(elements.with(Components.replaced(all(ClusterElement.class).toList(), change)));
    }

    public <E extends Element> Stream<E> all(Class<E> type) {
        return elements.of(type);
    }

    public Optional<Element> find(ElementId id) {
        return elements.find(id);
    }

    public <E extends Element> Optional<E> find(ElementId id, Class<E> type) {
        return elements.find(id, type);
    }

    public <E extends Element> Optional<E> find(Optional<ElementId> id, Class<E> type) {
        return id.flatMap(present -> elements.find(present, type));
    }

    /// The first element of a type with a name.
    public <E extends Element> Optional<E> named(Class<E> type, String name) {
        return elements.named(type, name);
    }

    public Stream<Primitive> fenceDevices() {
        return all(Primitive.class).filter(this::isFenceDevice);
    }

    /// Whether a primitive has a fence agent, of its own or from its template.
    public boolean isFenceDevice(Primitive primitive) {
        return AgentKind.FENCE.includes(withInheritedAgent(primitive).agent());
    }

    /// Whether a primitive is the connection to a remote node, by its own agent or that of its template.
    public boolean isRemoteConnection(Primitive primitive) {
        return AgentKind.REMOTE.includes(withInheritedAgent(primitive).agent());
    }

    /// Whether a primitive is neither a fence device nor the provider of a node. Pacemaker runs those only on cluster nodes.
    public boolean isService(Primitive primitive) {
        return !isFenceDevice(primitive) && !isRemoteConnection(primitive) && primitive.guestNode().isEmpty();
    }

    /// Returns a primitive with the agent of its template, if it has none of its own and this topology has the template.
    public Primitive withInheritedAgent(Primitive primitive) {
        if (primitive.template().isEmpty() || !primitive.agent().equals(AgentName.OF_TEMPLATE)) {
            return primitive;
        }
        return templateOf(primitive).map(template -> primitive.withAgent(template.agent())).orElse(primitive);
    }

    public Optional<Template> templateOf(Primitive primitive) {
        return primitive.template().flatMap(name -> named(Template.class, name));
    }

    /// There is at most one that counts; further ones are a finding.
    public Optional<QuorumDevice> quorumDevice() {
        return all(QuorumDevice.class).findFirst();
    }
}
