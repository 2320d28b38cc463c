package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.MachineRole;
import org.quorate.compose.Draft;
import org.quorate.compose.drop.RoleChange;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.text.Ranges;

/// Adds a host to the cluster that has no other task, and whose name continues those of the cluster's hosts: n1 beside n2 and n3.
final class AddOmittedNode implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        Facts facts = trouble.facts();
        return trouble.topology().all(Host.class).filter(host -> facts.nodes().role(host.id()) == MachineRole.OUTSIDE)
                .filter(host -> trouble.outage().works(host.id()) && continuesSeries(host, trouble) && isIdle(host, facts))
                .map(host -> adding(host, trouble)).toList();
    }

    private static boolean continuesSeries(Host host, Trouble trouble) {
        return trouble.facts().nodes().clusterNodes().stream().flatMap(node -> trouble.topology().find(node.machine(), Host.class).stream())
                .anyMatch(peer -> Ranges.follows(peer.name(), host.name()) || Ranges.follows(host.name(), peer.name()));
    }

    private static boolean isIdle(Host host, Facts facts) {
        Optional<ElementId> id = Optional.of(host.id());
        return facts.topology().all(VirtualMachine.class).map(VirtualMachine::host).noneMatch(id::equals)
                && facts.topology().all(SharedStorage.class).map(SharedStorage::place).noneMatch(id::equals)
                && facts.topology().quorumDevice().stream().flatMap(facts.endpoints()::places).noneMatch(host.id()::equals);
    }

    private static Candidate adding(Host host, Trouble trouble) {
        Edit edit = trouble.edit("Add the existing host %s as a cluster node".formatted(host.name()), draft -> joined(draft, host));
        return new Candidate(edit, Optional.of(host.id()), Candidate.Effort.MACHINE);
    }

    private static Edit joined(Draft draft, Host host) {
        return RoleChange.of(draft.design(), draft.facts(), List.of(host), MachineRole.MEMBER).choices().stream().findFirst()
                .map(offer -> offer.edit().completed(AddOmittedNode::withFittingQuorum)).orElseGet(() -> Edit.of("", design -> design));
    }

    private static Design withFittingQuorum(Design before, Design after) {
        return before.equals(after) ? after : AddNode.withFittingQuorum(after, 1);
    }
}
