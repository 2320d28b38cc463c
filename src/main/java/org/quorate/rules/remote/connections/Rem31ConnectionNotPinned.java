package org.quorate.rules.remote.connections;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Remote;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Rem31ConnectionNotPinned extends BuiltInRule {

    Rem31ConnectionNotPinned() {
        super(declare("REM-31"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().clusterNodes().size() < 2 ? Stream.empty() : facts.remotes().stream().map(Remote::resource)
                .filter(facts::isRemoteConnection)
                .filter(connection -> facts.locations().allowedClusterNodes(connection).size() == 1)
                .map(connection -> Problem.of("The connection resource of remote node " + connection.name() + " can run only on "
                        + facts.locations().allowedClusterNodes(connection).getFirst().name() + ".", connection.id())
                .because("If that cluster node fails, the cluster loses the remote node and its resources."));
    }
}
