package org.quorate.rules.nodes;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.NodeId;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Nod02NodeIds extends BuiltInRule {

    private static final String IN_TOTEM = "Corosync ignores nodeid in the totem section. Before 3.1.5, the nodes cannot find each other.";

    Nod02NodeIds() {
        super(declare("NOD-02").goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<ClusterNode> nodes = facts.topology().all(ClusterNode.class).toList();
        Set<Long> seen = new HashSet<>();
        Set<Long> used = nodes.stream().flatMap(node -> number(facts, node).stream()).collect(Collectors.toSet());
        List<ClusterNode> wrong = nodes.stream().filter(node -> number(facts, node).filter(seen::add).isEmpty()).toList();
        boolean foreign = !facts.origins().corosync() && wrong.stream().allMatch(node -> node.nodeId().isPresent() && number(facts, node).isEmpty());
        return foreign && !wrong.isEmpty() ? Stream.of(ofOtherStack(wrong, used)) : wrong.stream().map(node -> problem(facts, node, free(used))).toList().stream();
    }

    /// A CIB alone, with ids that corosync does not give: it was written by hand, or by Heartbeat.
    private static Problem ofOtherStack(List<ClusterNode> wrong, Set<Long> used) {
        Problem problem = Problem.of("%s %s in the CIB, but Corosync identifies nodes by number.".formatted(
                Names.listed(wrong.stream().map(ClusterNode::name).toList(), 3), Count.form(wrong.size(), "has a non-numeric id",
                        "have non-numeric ids")),
                wrong.stream().map(ClusterNode::id).toList()).withCase("not-numbers").as(Severity.WARNING);
        // A running cluster identifies its DC and each node's status by these ids, so it must be restarted.
        Edit all = wrong.stream().map(node -> renumbered(node, free(used))).reduce(Edit::then).orElseThrow();
        return problem.choice(Edit.of("Assign numeric node ids", all::apply));
    }

    private static Edit renumbered(ClusterNode node, long id) {
        return Remedy.change("Set the node id of %s to %d"
                .formatted(node.name(), id), node.id(), ClusterNode.class, each -> each.withNodeId(Optional.of(Long.toString(id))));
    }

    /// what the node says, or what corosync makes of its address
    private static Optional<Long> number(Facts facts, ClusterNode node) {
        return node.nodeId().isPresent() ? NodeId.number(node)
                : NodeId.derived(facts.topology().cluster().corosync(), node).filter(_ -> !isInTotem(facts));
    }

    /// Before corosync 3.1.5 a node takes that id for its own, and the others look for the one of its address.
    ///
    /// Source: corosync commit 6e57e5a9
    private static boolean isInTotem(Facts facts) {
        return facts.topology().cluster().corosync().totem().containsKey("nodeid");
    }

    private static long free(Set<Long> used) {
        long id = LongStream.iterate(1, next -> next + 1).filter(next -> !used.contains(next)).findFirst().orElseThrow();
        used.add(id);
        return id;
    }

    private static String other(Facts facts, ClusterNode node, long id) {
        return facts.topology().all(ClusterNode.class).filter(each -> !each.id().equals(node.id()) && number(facts, each).equals(Optional.of(id)))
                .findFirst().orElseThrow().name();
    }

    private static Problem problem(Facts facts, ClusterNode node, long free) {
        String fact = number(facts, node).map(id -> "has the same node id (%d) as %s".formatted(id, other(facts, node, id)))
                .or(() -> node.nodeId().map("has node id %s; expected a number from 1 to 4294967295"::formatted)).orElse("has no node id");
        Problem problem = Problem.of("%s %s.".formatted(node.name(), fact), node.id())
                .withCase(node.nodeId().isEmpty() && number(facts, node).isEmpty() ? "missing"
                        : number(facts, node).isEmpty() ? "invalid" : "duplicate").at("nodeid");
        return (node.nodeId().isEmpty() && isInTotem(facts) ? problem.withCase("in-totem").because(IN_TOTEM)
                : problem.because("Corosync requires a unique node id for each node."))
                .fix(renumbered(node, free));
    }
}
