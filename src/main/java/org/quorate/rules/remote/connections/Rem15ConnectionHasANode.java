package org.quorate.rules.remote.connections;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem15ConnectionHasANode extends BuiltInRule {

    Rem15ConnectionHasANode() {
        super(declare("REM-15").goalImpact(GoalImpact.SIMULATED).fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<String> members = facts.nodes().clusterNodes().stream().map(Node::name).toList();
        return members.isEmpty() ? Stream.empty() : facts.remotes().stream().map(Remote::resource).filter(facts::isRemoteConnection)
                .filter(connection -> facts.locations().allowedClusterNodes(connection).isEmpty())
                .map(connection -> Problem.of("No cluster node may run the connection resource of remote node " + connection.name() + ".",
                        connection.id())
                .because("Pacemaker treats the remote node as failed and leaves it offline.")
                        .because(facts.locations().isSymmetric() ? "Location constraints ban the connection from every cluster node."
                                : "With symmetric-cluster=false, the connection needs a location constraint.")
                        .fix("Allow " + connection.name() + " on every cluster node", freed(facts, connection, members)));
    }

    private static Edit freed(Facts facts, Primitive connection, List<String> members) {
        List<LocationConstraint> constraints = facts.locations().of(connection);
        Edit admitted = ResourceRemedy.admit(connection.name(), members);
        if (constraints.isEmpty()) {
            return admitted;
        }
        Edit free = ResourceRemedy.drop(constraints);
        return facts.locations().isSymmetric() ? free : free.then(admitted);
    }
}
