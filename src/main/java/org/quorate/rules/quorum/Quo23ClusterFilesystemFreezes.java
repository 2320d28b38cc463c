package org.quorate.rules.quorum;

import java.util.Locale;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Quo23ClusterFilesystemFreezes extends BuiltInRule {

    Quo23ClusterFilesystemFreezes() {
        super(declare("QUO-23").inputs(RequiredInputs.CIB.andNodeList()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        String policy = facts.topology().cluster().property("no-quorum-policy").orElse("stop");
        if (policy.equalsIgnoreCase("freeze")) {
            return Stream.empty();
        }
        return facts.resources().clusterStorage().limit(1)
                .map(primitive -> Problem.of("%s is part of %s, but no-quorum-policy is %s; expected freeze."
                        .formatted(primitive.name(),
                                hasFileSystem(facts) ? "a cluster file system" : "shared storage with cluster-wide locking", policy),
                        primitive.id()).atCluster("no-quorum-policy")
                        .withCase(hasFileSystem(facts) ? "file-system" : "shared-locks")
                        .because(consequence(policy.toLowerCase(Locale.ROOT), facts.fencing().isEnabled()))
                        .fix(Remedy.setProperty("no-quorum-policy", "freeze")));
    }

    private static String consequence(String policy, boolean fencing) {
        return switch (policy) {
            case "ignore" -> "Without quorum, the lock manager grants no locks, so applications that use the storage hang.";
            case "fence", "suicide" -> "A node that loses quorum is fenced instead of waiting for quorum to return.";
            default -> fencing ? "Without quorum, the resource cannot stop, so its node is fenced."
                    : "Without quorum, the resource cannot stop and stays blocked.";
        };
    }

    private static boolean hasFileSystem(Facts facts) {
        return facts.resources().clusterStorage().anyMatch(primitive -> facts.agent(primitive).is(AgentTrait.MOUNT));
    }
}
