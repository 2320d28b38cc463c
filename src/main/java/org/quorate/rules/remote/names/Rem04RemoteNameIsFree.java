package org.quorate.rules.remote.names;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.remote.FreeName;

final class Rem04RemoteNameIsFree extends BuiltInRule {

    Rem04RemoteNameIsFree() {
        super(declare("REM-04").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.REPAIRS_NODE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<Resource>> others = facts.topology().all(Resource.class)
                .filter(resource -> !(resource instanceof Primitive primitive && facts.isRemoteConnection(primitive)))
                .collect(Collectors.groupingBy(Resource::name));
        return facts.nodes().of(Node.Kind.REMOTE)
                .filter(remote -> facts.nodes().clusterNodes().stream().anyMatch(node -> node.name().equalsIgnoreCase(remote.name()))
                        || others.getOrDefault(remote.name(), List.of()).stream().anyMatch(other -> !other.id().equals(remote.element())))
                .map(remote -> Problem.of("Remote node " + remote.name() + " has the same name as a cluster node or another resource.",
                        remote.element())
                .because("The connection to the remote node cannot start.")
                        .fix(Edit.rename(remote.element(), FreeName.of(facts, remote.name() + "-remote"))));
    }
}
