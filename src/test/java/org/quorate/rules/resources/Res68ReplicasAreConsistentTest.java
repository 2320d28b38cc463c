package org.quorate.rules.resources;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.model.Replica;
import org.quorate.model.Replica.Mode;
import org.quorate.rules.RuleVerdict;
import org.quorate.simulate.whatif.Workloads;

class Res68ReplicasAreConsistentTest {

    private static RuleVerdict verdict(Replica... replicas) {
        return RuleVerdict.of(new Res68ReplicasAreConsistent(), Workloads.load("sqlserver-ag", replicas));
    }

    private static Replica primary(String node, Mode mode) {
        return new Replica(node, true, Optional.of(mode), Optional.empty());
    }

    @Test
    void eachNodeExistsAndIsListedOnce() {
        verdict(Replica.on("sql9")).finds(on("resource.ag-clone").ofCase("unknown-node"));
        verdict(Replica.on("sql1"), Replica.on("sql1")).finds(on("resource.ag-clone").ofCase("duplicate"));
    }

    @Test
    void anAgentWithoutAParameterForItsModeTakesAnyMode() {
        verdict(primary("sql1", Mode.ASYNCHRONOUS), new Replica("sql2", false, Optional.of(Mode.ASYNCHRONOUS), Optional.empty()))
                .findsNothing();
    }

    @Test
    void oneReplicaWithDataIsThePrimary() {
        verdict(primary("sql1", Mode.SYNCHRONOUS), Replica.on("sql2")).findsNothing();
        verdict(primary("sql1", Mode.WITNESS)).finds(on("resource.ag-clone").ofCase("primary-witness"));
        verdict(primary("sql1", Mode.SYNCHRONOUS), primary("sql2", Mode.SYNCHRONOUS))
                .finds(on("resource.ag-clone").ofCase("extra-primary"));
    }
}
