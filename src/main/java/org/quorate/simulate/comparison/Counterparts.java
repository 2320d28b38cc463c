package org.quorate.simulate.comparison;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.designfile.ElementEntries;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.NaturalId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Decides which node of a later design is the same machine as a node of an earlier one, and which resources are renamed.
/// A node has at most one counterpart. A cluster's files describe no hardware and no ids, so several kinds of evidence count.
public final class Counterparts {

    /// A value that two nodes share if they are the same machine.
    ///
    /// @param isProof whether it counts although the designs put the nodes on different machines
    private record Evidence(BiFunction<Facts, Node, Optional<?>> value, boolean isProof) {
    }

    /// The strongest evidence comes first.
    private static final List<Evidence> EVIDENCE = List.of(
            new Evidence((facts, node) -> socket(facts, node).map(socket -> List.of(node.name(), socket)), true),
            new Evidence((_, node) -> Optional.of(node.name()), false),
            new Evidence(Counterparts::socket, true),
            new Evidence((_, node) -> node.machine(), true),
            new Evidence((facts, node) -> vm(facts, node).map(Primitive::name), true),
            new Evidence((facts, node) -> vm(facts, node).flatMap(vm -> vm.parameter("config")), true),
            new Evidence((_, node) -> Optional.of(node.element()), false),
            new Evidence((facts, node) -> facts.fencing().askedController(node.name()), false));

    private final Facts before;
    private final Facts after;
    /// By the name of a later node.
    private final Map<String, Node> earlierNodes = new HashMap<>();

    public Counterparts(Facts before, Facts after) {
        this.before = before;
        this.after = after;
        List<Node> old = before.nodes().all();
        List<Node> now = after.nodes().all();
        for (Evidence evidence : EVIDENCE) {
            if (old.isEmpty() || now.isEmpty()) {
                break;
            }
            old = match(evidence, old, now);
            now = now.stream().filter(node -> !earlierNodes.containsKey(node.name())).toList();
        }
    }

    /// Returns the earlier nodes that still lack a counterpart.
    private List<Node> match(Evidence evidence, List<Node> old, List<Node> now) {
        Map<Object, Node> candidates = new HashMap<>();
        for (Node node : now) {
            evidence.value().apply(after, node).ifPresent(value -> candidates.putIfAbsent(value, node));
        }
        List<Node> unmatched = new ArrayList<>();
        for (Node node : old) {
            Node same = evidence.value().apply(before, node).map(candidates::get).orElse(null);
            if (same != null && !earlierNodes.containsKey(same.name()) && (evidence.isProof() || mayBeSame(node, same))) {
                earlierNodes.put(same.name(), node);
            } else {
                unmatched.add(node);
            }
        }
        return unmatched;
    }

    private static Optional<List<String>> socket(Facts facts, Node node) {
        return facts.topology().find(node.element(), Primitive.class).map(resource -> new Remote(node, resource))
                .map(remote -> List.of(remote.writtenAddress().orElse(node.name()), remote.port()));
    }

    private static Optional<Primitive> vm(Facts facts, Node node) {
        return node.kind() == Node.Kind.GUEST ? facts.topology().find(node.element(), Primitive.class) : Optional.empty();
    }

    /// Whether two nodes can be one machine: the designs do not describe two different ones.
    public boolean mayBeSame(Node earlier, Node later) {
        Optional<ElementId> old = describedMachine(before, earlier);
        Optional<ElementId> now = describedMachine(after, later);
        return old.isEmpty() || now.isEmpty() || old.equals(now);
    }

    private static Optional<ElementId> describedMachine(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Machine.class).filter(each -> !ElementEntries.hasOnlyName(each)).map(Machine::id);
    }

    /// Returns the same machine as the earlier design has it, perhaps with another name or in another role.
    public Optional<Node> earlier(Node later) {
        return Optional.ofNullable(earlierNodes.get(later.name()));
    }

    /// Returns the new name of each node whose old name no longer exists, by that old name.
    public Map<String, String> nodeNames() {
        Map<String, String> names = new LinkedHashMap<>();
        for (Node node : after.nodes().all()) {
            earlier(node).filter(old -> after.nodes().find(old.name()).isEmpty()).ifPresent(old -> names.put(old.name(), node.name()));
        }
        return Collections.unmodifiableMap(names);
    }

    /// The same for resources. A rename keeps the id of a resource, and that id contains its first name.
    public Map<String, String> resourceNames() {
        Map<String, String> names = new LinkedHashMap<>();
        for (Resource now : after.topology().all(Resource.class).filter(each -> !before.resources().exists(each.name())).toList()) {
            Optional<? extends Element> old = before.topology().find(now.id())
                    .or(() -> before.topology().named(now.getClass(), NaturalId.firstName(now)))
                    .or(() -> earlierProvider(now));
            old.filter(each -> each.getClass() == now.getClass() && !after.resources().exists(each.name()))
                    .ifPresent(each -> names.putIfAbsent(each.name(), now.name()));
        }
        return Collections.unmodifiableMap(names);
    }

    /// The connection or VM of a node is renamed if the node had another one of the same kind.
    private Optional<Element> earlierProvider(Resource resource) {
        String name = resource instanceof Primitive primitive ? primitive.guestNode().orElse(primitive.name()) : resource.name();
        return after.nodes().find(name).filter(node -> node.element().equals(resource.id()))
                .flatMap(node -> earlier(node).filter(old -> old.kind() == node.kind()))
                .flatMap(old -> before.topology().find(old.element()));
    }
}
