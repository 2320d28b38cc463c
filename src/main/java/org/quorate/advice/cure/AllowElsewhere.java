package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.OwnerConflicts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.eligibility.Admission;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Allows a resource on one more node, where its constraints confine it to nodes that are gone.
final class AllowElsewhere implements Cure {

    private static final int MOST_NODES = 2;
    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        for (Resource resource : trouble.resources()) {
            if (resource instanceof Primitive primitive && trouble.topology().isRemoteConnection(primitive)) {
                freeingConnections(primitive, trouble).ifPresent(candidates::add);
                continue;
            }
            Admission admission = new Admission(trouble.facts(), resource);
            closed(admission, trouble).stream().flatMap(node -> allowing(admission, node).stream()).limit(MOST_NODES)
                    .forEach(candidates::add);
        }
        return candidates;
    }

    /// Any cluster node can connect to a remote node. The other connections that have lost their nodes have the same weakness.
    private static Optional<Candidate> freeingConnections(Primitive shown, Trouble trouble) {
        Facts facts = trouble.facts();
        List<Node> usable = trouble.usable().filter(Node::isClusterNode).toList();
        List<String> names = new ArrayList<>();
        List<Edit> edits = new ArrayList<>();
        for (Primitive connection : facts.topology().all(Primitive.class).filter(facts::isRemoteConnection).toList()) {
            if (usable.stream().noneMatch(node -> facts.locations().allows(connection, node))) {
                new Admission(facts, connection).adding(usable).ifPresent(edit -> {
                    names.add(connection.name());
                    edits.add(edit);
                });
            }
        }
        String label = "Also allow the %s to %s on %s".formatted(Count.form(names.size(), "connection", "connections"),
                Names.listed(names, NAMED), Names.listed(usable.stream().map(Node::name).toList(), NAMED));
        return edits.stream().reduce(Edit::then)
                .map(edit -> Candidate.of(label, Optional.of(shown.id()), Candidate.Effort.CONFIGURATION, edit::apply));
    }

    /// Returns the nodes that could run a resource, but may not.
    private static List<Node> closed(Admission admission, Trouble trouble) {
        Facts facts = trouble.facts();
        Resource resource = admission.resource();
        List<Node> closed = new ArrayList<>(trouble.usable().filter(node -> !facts.locations().allows(resource, node)).toList());
        closed.removeIf(node -> !OwnerDecisions.suits(facts, resource, node));
        closed.removeAll(StorageUse.of(facts).withoutAccess(resource, closed));
        closed.removeAll(OwnerConflicts.of(facts).nodes(resource));
        // A constraint creates no replica; only a node that was banned by name may already have one.
        if (ReplicaSet.of(facts).stream().anyMatch(set -> set.hasKnownRules() && facts.resources().isIn(set.resource().name(), resource))) {
            closed.removeIf(node -> bansByName(admission, node).isEmpty());
        }
        return closed;
    }

    private static Optional<Candidate> allowing(Admission admission, Node node) {
        List<String> bans = bansByName(admission, node).stream().map(Element::name).toList();
        String label = "Also allow %s on %s (%s)".formatted(admission.resource().name(), node.name(),
                bans.isEmpty() ? "add a location constraint" : "remove " + Names.listed(bans, NAMED));
        return admission.adding(List.of(node))
                .map(edit -> Candidate.of(label, Optional.of(admission.resource().id()), Candidate.Effort.CONFIGURATION, edit::apply)
                        .needing(new Note("Install the software of %s on %s, and give it access to the data."
                                .formatted(admission.resource().name(), node.name()), List.of(node.name()))));
    }

    private static List<LocationConstraint> bansByName(Admission admission, Node node) {
        return admission.bans(List.of(node)).stream().filter(ban -> ban.place() instanceof LocationConstraint.OnNode).toList();
    }
}
