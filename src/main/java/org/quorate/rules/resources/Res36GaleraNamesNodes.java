package org.quorate.rules.resources;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Res36GaleraNamesNodes extends BuiltInRule {

    Res36GaleraNamesNodes() {
        super(declare("RES-36").goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).flatMap(each -> problem(each, AgentNeeds.unnamed(facts, each))
                .or(() -> postgres(facts, each)).stream());
    }

    private static Optional<Problem> postgres(Facts facts, Primitive database) {
        List<String> strange = AgentNeeds.strangeReplicas(facts, database);
        // a list of some of the nodes may be meant
        if (strange.isEmpty() || facts.resources().cloneOf(database.name()).filter(Clone::isPromotable).isEmpty()) {
            return Optional.empty();
        }
        List<String> left = facts.locations().allowed(database).stream().map(Node::name)
                .filter(node -> AgentNeeds.replicas(facts.agent(database)).stream().noneMatch(node::equalsIgnoreCase)).toList();
        String harm = AgentNeeds.listsNoNode(facts, database) ? "is never promoted" : "cannot fail over to " + Names.listed(left, 3);
        return left.isEmpty() ? Optional.empty()
                : Optional.of(Problem.of("%s %s: node_list contains %s, which %s.".formatted(database.name(), harm,
                        Names.listed(strange.stream().map("\"%s\""::formatted).toList(), 3),
                        Count.form(strange.size(), "is not a node name", "are not node names")), database.id())
                        .withCase(AgentNeeds.listsNoNode(facts, database) ? "no-listed-node" : "node-list").at("node_list")
                        .because(
                                "The agent promotes only replicas in node_list, which must be separated by spaces."));
    }

    private static Optional<Problem> problem(Primitive galera, List<Node> left) {
        return left.isEmpty() ? Optional.empty()
                : Optional.of(Problem.of("%s cannot start on %s: wsrep_cluster_address does not list %s."
                        .formatted(galera.name(), Names.listed(left.stream().map(Node::name).toList(), 3),
                                left.size() == 1 ? "that node" : "those nodes"),
                        Stream.concat(Stream.of(galera.id()), left.stream().<ElementId>map(Node::element)).toList())
                        .withCase("cluster-address").at("wsrep_cluster_address")
                        .because("The agent requires the node name in that list, or its mapping in cluster_host_map.")
                        .because("The resulting \"not configured\" error also stops the instances on all other nodes."));
    }
}
