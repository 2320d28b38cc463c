package org.quorate.rules.remote.spread;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.ToldAttributes;
import org.quorate.model.Clone;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.trial.PlacementTrials;

final class Rem23ClonesSpread extends BuiltInRule {

    Rem23ClonesSpread() {
        super(declare("REM-23"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> remotes = facts.nodes().all().stream().filter(node -> !node.isClusterNode()).toList();
        PlacementTrials trials = PlacementTrials.of(facts);
        return remotes.isEmpty() || !facts.locations().isSymmetric() ? Stream.empty() : facts.topology().all(Clone.class)
                .filter(clone -> clone.meta("clone-max").isEmpty() && facts.locations().of(clone).isEmpty()
                        && facts.resources().primitives(clone).noneMatch(facts::runsOnClusterNodesOnly))
                .filter(clone -> !facts.colocations().places(clone, facts.locations()).stream().allMatch(Node::isClusterNode))
                .filter(clone -> !isReadOnRemoteNodes(facts, clone) && spreads(trials, clone, remotes))
                .map(clone -> ClusterNodesOnly.offer(facts,
                        Problem.of("Clone " + clone.name() + " also runs on every remote and guest node.", clone.id())
                                .because("Those nodes do not run Corosync, and may lack the software."), clone));
    }

    /// The constraints decide while the clone or all these nodes are out of service.
    private static boolean spreads(PlacementTrials trials, Clone clone, List<Node> remotes) {
        Set<String> present = trials.startNodes(clone);
        return present.isEmpty() || remotes.stream().noneMatch(trials::isInService)
                || remotes.stream().map(Node::name).anyMatch(present::contains);
    }

    /// Whether a resource that can run on a remote or guest node needs a node attribute that the clone sets there.
    private static boolean isReadOnRemoteNodes(Facts facts, Clone clone) {
        List<String> attributes = facts.resources().primitives(clone).filter(each -> facts.agent(each).is(AgentTrait.CONNECTIVITY))
                .flatMap(each -> facts.agent(each).attributes().keySet().stream()).toList();
        return !attributes.isEmpty() && facts.resources().topLevel()
                .filter(reader -> facts.locations().of(reader).stream().flatMap(ToldAttributes::asked).anyMatch(attributes::contains))
                .anyMatch(reader -> !facts.locations().allowed(reader).stream().allMatch(Node::isClusterNode));
    }
}
