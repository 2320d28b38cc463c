package org.quorate.rules.remote.guests;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Remote;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Rem32NoContainerGuests extends BuiltInRule {

    Rem32NoContainerGuests() {
        super(declare("REM-32"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.remotes().stream().map(Remote::resource).filter(vm -> vm.guestNode().isPresent())
                .filter(vm -> facts.agent(vm).is(AgentTrait.CONTAINER))
                .map(vm -> Problem.of("Guest node " + vm.guestNode().orElseThrow()
                        + " is a container; Pacemaker recommends bundles for containers.", vm.id()).at("hypervisor"));
    }
}
