package org.quorate.compose.impact;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Nodes;
import org.quorate.compose.Draft;
import org.quorate.compose.services.KindChange;
import org.quorate.model.Design;
import org.quorate.model.Group;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.References;
import org.quorate.simulate.Placement;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// A design before and after an edit.
record Transition(Draft before, Draft after, Changeover changeover) {

    private static final int NAMED = 6;

    Transition then(Edit edit) {
        Design next = edit.apply(after.design());
        return next == after.design() ? this : new Transition(before, after.next(next), changeover);
    }

    /// Returns what a node has become; empty if it is no longer a node.
    Optional<Node> successor(Node node) {
        Nodes nodes = after.facts().nodes();
        return node.machine().flatMap(nodes::on).or(() -> nodes.find(node.name()));
    }

    /// Whether a node is gone, or has another role.
    boolean changes(Node node) {
        return successor(node).filter(now -> now.kind() == node.kind()).isEmpty();
    }

    List<KindChange> kindChanges() {
        return before.facts().nodes().all().stream().filter(this::changes)
                .flatMap(old -> successor(old).map(now -> new KindChange(old, now, after.facts())).stream()).toList();
    }

    Optional<Resource> earlier(Resource resource) {
        return before.facts().topology().find(resource.id(), Resource.class);
    }

    /// Returns the outermost resources of the new design that the old one also has, without fence devices and remote connections.
    List<Resource> services() {
        return after.facts().resources().topLevel().filter(each -> earlier(each).isPresent() && after.placedWith(each).isPresent())
                .toList();
    }

    /// Returns the node on which a primitive or group runs; empty also for a resource with several instances.
    static Optional<Node> place(Draft draft, Resource resource) {
        Facts facts = draft.facts();
        return facts.resources().primitives(resource).findFirst().filter(_ -> isSingle(facts.resources().outermost(resource)))
                .flatMap(first -> Placement.onceFenced(facts).node(first.name())).flatMap(facts.nodes()::find);
    }

    /// Returns the node on which a service ends if the running cluster is changed; empty if it ends where it ran, or no role changes.
    Optional<Node> destination(Resource service) {
        if (!isSingle(service) || kindChanges().isEmpty()) {
            return Optional.empty();
        }
        Facts facts = after.facts();
        Destinations all = facts.keep(Destinations.class, List.of(before.facts(), changeover),
                () -> new Destinations(changeover.destinations(Placement.startable(before.facts()), Placement.startable(facts))));
        return facts.resources().primitives(service).findFirst().map(first -> all.nodes().get(first.name())).flatMap(facts.nodes()::find);
    }

    private record Destinations(Map<String, String> nodes) {
    }

    static boolean isSingle(Resource resource) {
        return resource instanceof Primitive || resource instanceof Group;
    }

    /// Returns the nodes that constraints prefer for a resource, or for those with which it must run.
    static List<Node> preferred(Draft draft, Resource resource) {
        Facts facts = draft.facts();
        Resource outermost = facts.resources().outermost(resource);
        return Stream.concat(Stream.of(outermost), facts.colocations().followed(outermost).stream())
                .flatMap(each -> facts.locations().preferred(each).stream()).distinct().toList();
    }

    /// Whether a service loses its node, or its constraints change. Otherwise it can move only because Pacemaker balances the nodes.
    boolean displaces(Resource service) {
        Resource earlier = earlier(service).orElseThrow();
        List<String> preferred = preferred(after, service).stream().map(Node::name).sorted().toList();
        return place(before, earlier).flatMap(this::successor).filter(node -> after.facts().locations().allows(service, node)).isEmpty()
                || detaches(service) || !preferred(before, earlier).stream().map(Node::name).sorted().toList().equals(preferred)
                || before.facts().locations().of(earlier).size() != after.facts().locations().of(service).size();
    }

    /// Whether the group around a service is deleted, or a resource with which it ran.
    boolean detaches(Resource service) {
        Facts facts = before.facts();
        Resource outermost = facts.resources().outermost(earlier(service).orElseThrow());
        return Stream.concat(Stream.of(outermost), facts.colocations().followed(outermost).stream())
                .anyMatch(each -> !after.topology().elements().contains(each.id()));
    }

    Optional<VirtualMachine> vm(Resource resource) {
        return after.topology().find(References.machine(resource), VirtualMachine.class);
    }

    /// The user knows the resource of a VM by the VM's name.
    String name(Resource resource) {
        return vm(resource).map(VirtualMachine::name).orElse(resource.name());
    }

    static String listed(List<String> names) {
        return Names.listed(names.stream().distinct().toList(), NAMED);
    }

    /// Returns the names, followed by the form of a verb that fits their number.
    static String listed(List<String> names, String one, String many) {
        return listed(names) + " " + Count.form(Set.copyOf(names).size(), one, many);
    }
}
