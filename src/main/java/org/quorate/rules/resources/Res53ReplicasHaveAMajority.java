package org.quorate.rules.resources;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Res53ReplicasHaveAMajority extends BuiltInRule {

    Res53ReplicasHaveAMajority() {
        super(declare("RES-53"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return AgentNeeds.withoutMajority(facts).map(each -> Problem
                .of("%s has 2 synchronous replicas or witnesses; automatic failover requires at least 3.".formatted(each.name()), each.id())
                .because("The agent promotes a replica only if a majority of replicas is online. "
                        + "A quorum device or an asynchronous replica does not count."));
    }
}
