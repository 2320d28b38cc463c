package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Part;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.CauseChain;
import org.quorate.simulate.prevention.Candidate.Effort;

/// Moves a qnetd host that is down because of its location. No location helps if the host itself fails.
final class MoveQuorumDevice implements Countermeasure {

    @Override
    public String kind() {
        return "another location for the qnetd host";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.topology().quorumDevice().stream()
                .filter(device -> AddQuorumDevice.canHelp(trouble) && trouble.facts().endpoints().place(device).isPresent())
                .filter(device -> !trouble.outage().works(device.id()) && !trouble.outage().failed().contains(Part.of(device.id())))
                .map(device -> moving(device, trouble)).toList();
    }

    /// Leaves a separate qnetd VM whose host fails to [MoveDependency], which keeps its address.
    @Override
    public List<Candidate> against(Trouble trouble, CauseChain cause) {
        Facts facts = trouble.facts();
        Optional<ElementId> host = facts.topology().quorumDevice()
                .flatMap(device -> facts.topology().find(facts.endpoints().place(device), VirtualMachine.class))
                .filter(vm -> facts.nodes().on(vm.id()).isEmpty() && !facts.endpoints().isManagedVm(Part.of(vm.id())))
                .flatMap(VirtualMachine::host);
        return host.map(Part::of).filter(trouble.outage().failed()::contains).isPresent() ? List.of() : against(trouble);
    }

    /// The address stays with its machine, so either that machine moves or the device gets another address.
    private static Candidate moving(QuorumDevice device, Trouble trouble) {
        Optional<Element> target = AddQuorumDevice.third(trouble);
        Optional<ElementId> place = target.map(Element::id);
        String where = AddQuorumDevice.where(trouble, target);
        Edit edit = switch (trouble.facts().endpoints().place(device).flatMap(trouble.topology()::find).orElse(null)) {
            case Host host when target.isPresent() && isMovable(host, trouble) ->
                    Edit.of("Move the qnetd host %s to %s".formatted(host.name(), target.get().name()),
                            design -> withMovedHost(design, device, host.id(), place, trouble));
            case Site _, Rack _ -> Edit.of("Run the qnetd host %s %s".formatted(device.name(), where),
                    design -> Changes.element(design, device.id(), QuorumDevice.class, each -> each.withPlace(place)));
            case null, default -> onNewHost(device, trouble.freeName("qnetd-host"), place, where);
        };
        return new Candidate(edit, Optional.of(device.id()), Effort.MACHINE).withCaveat(AddQuorumDevice.INDEPENDENT);
    }

    private static boolean isMovable(Host host, Trouble trouble) {
        Stream<Optional<ElementId>> used = Stream.concat(trouble.topology().all(VirtualMachine.class).map(VirtualMachine::host),
                trouble.topology().all(SharedStorage.class).map(SharedStorage::place));
        return trouble.facts().nodes().on(host.id()).isEmpty() && used.noneMatch(Optional.of(host.id())::equals)
                && !trouble.outage().failed().contains(Part.of(host.id()));
    }

    private static Design withMovedHost(Design design, QuorumDevice device, ElementId host, Optional<ElementId> place, Trouble trouble) {
        Installation installation = new Installation(trouble);
        Design moved = Changes.element(design, host, Host.class, each -> each.withPlace(place)
                .withSupplies(installation.supplies(each, place)).withPorts(installation.reconnected(each.ports(), place)));
        return Changes.element(moved, device.id(), QuorumDevice.class, each -> each.withPlace(each.place().map(_ -> host)));
    }

    private static Edit onNewHost(QuorumDevice device, String name, Optional<ElementId> place, String where) {
        UnaryOperator<QuorumDevice> moved = each -> each.withPlace(place).withNet(Changes.option(each.net(), "host", Optional.of(name)));
        return Edit.of("Run %s on a new qnetd host %s".formatted(device.name(), where),
                design -> Changes.element(design, device.id(), QuorumDevice.class, moved)).assuming(List.of(Assumed.quorumHost(name)));
    }
}
