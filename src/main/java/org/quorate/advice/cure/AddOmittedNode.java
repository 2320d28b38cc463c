package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.RoleChange;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.text.Ranges;

/// Adds a host to the cluster that has no task in the design, and whose name continues those of its peers: n1 beside n2 and n3.
final class AddOmittedNode implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        Facts facts = trouble.facts();
        List<Candidate> candidates = new ArrayList<>();
        for (Host host : trouble.topology().all(Host.class).filter(each -> isIdle(each, facts)).toList()) {
            trouble.topology().all(Host.class).filter(peer -> areNeighbours(peer, host)).map(peer -> facts.nodes().role(peer.id()))
                    .filter(role -> role == MachineRole.MEMBER || role == MachineRole.REMOTE).findFirst()
                    .filter(_ -> trouble.outage().works(host.id())).ifPresent(role -> candidates.add(adding(host, role, trouble)));
        }
        return candidates;
    }

    private static boolean areNeighbours(Host one, Host other) {
        return Ranges.follows(one.name(), other.name()) || Ranges.follows(other.name(), one.name());
    }

    private static boolean isIdle(Host host, Facts facts) {
        Optional<ElementId> id = Optional.of(host.id());
        return facts.nodes().role(host.id()) == MachineRole.OUTSIDE
                && facts.topology().all(VirtualMachine.class).map(VirtualMachine::host).noneMatch(id::equals)
                && facts.topology().all(SharedStorage.class).map(SharedStorage::place).noneMatch(id::equals)
                && facts.topology().quorumDevice().stream().flatMap(Endpoints.of(facts)::places).noneMatch(host.id()::equals);
    }

    private static Candidate adding(Host host, MachineRole role, Trouble trouble) {
        Edit edit = trouble.edit("Add the existing host %s as a %s".formatted(host.name(), role.term()), draft -> joined(draft, host,
                role));
        // A design does not say what a host outside the cluster is used for, and its name is only a hint.
        Edit assuming = edit.assuming(List.of(new Assumed("role of " + host.name(), role.term() + ", because of its name; no other use")));
        return new Candidate(assuming, Optional.of(host.id()), Candidate.Effort.MACHINE);
    }

    private static Edit joined(Draft draft, Host host, MachineRole role) {
        List<Offer> offers = RoleChange.of(draft.design(), draft.facts(), List.of(host), role).choices();
        if (offers.isEmpty()) {
            return Edit.of("", design -> design);
        }
        Edit edit = offers.getFirst().edit();
        return role == MachineRole.MEMBER ? edit.completed((_, after) -> AddNode.withFittingQuorum(after, 1)) : edit;
    }
}
