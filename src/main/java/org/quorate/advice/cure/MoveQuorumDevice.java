package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Members;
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

/// Moves a qnetd host that is down because of its location. No location helps if the host itself fails.
final class MoveQuorumDevice implements Cure {

    private static final String NEW_HOST = "qnetd-host";

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.topology().quorumDevice().stream()
                .filter(device -> AddQuorumDevice.fits(trouble) && !isVmOnFailedHost(trouble))
                .filter(device -> Endpoints.of(trouble.facts()).place(device).isPresent())
                .filter(device -> !trouble.outage().works(device.id()) || Members.of(trouble.facts()).runsOwnQnetd())
                .filter(device -> !trouble.outage().failed().contains(Part.of(device.id())))
                .flatMap(device -> moves(device, trouble).stream()
                        .map(edit -> new Candidate(edit, Optional.of(device.id()), Effort.MACHINE)))
                .map(candidate -> candidate.needing(AddQuorumDevice.INDEPENDENT)).toList();
    }

    /// Leaves a separate qnetd VM whose host fails to [MoveDependency], which keeps its address.
    private static boolean isVmOnFailedHost(Trouble trouble) {
        Facts facts = trouble.facts();
        Optional<ElementId> host = facts.topology().quorumDevice()
                .flatMap(device -> facts.topology().find(Endpoints.of(facts).place(device), VirtualMachine.class))
                .filter(vm -> facts.nodes().on(vm.id()).isEmpty() && !Endpoints.of(facts).isManagedVm(Part.of(vm.id())))
                .flatMap(VirtualMachine::host);
        return host.map(Part::of).filter(trouble.outage().failed()::contains).isPresent();
    }

    /// A new host beside a failed one comes before a new rack or site.
    private static List<Edit> moves(QuorumDevice device, Trouble trouble) {
        List<Edit> moves = new ArrayList<>();
        List<Destination> targets = AddQuorumDevice.independentPlaces(trouble);
        targets.stream().filter(target -> isDrawn(target, trouble)).forEach(target -> moves.add(moving(device, target, trouble)));
        trouble.topology().find(presentHost(device, trouble.facts()), Host.class).filter(old -> trouble.works(old.place())).ifPresent(
                old -> {
                    EditSequence edits = new EditSequence(trouble);
                    Host added = edits.addHost(NEW_HOST, old);
                    edits.apply(onNewHost("", List.of(), device, added.name(), added.id()));
                    moves.add(edits.edit("Run %s on a new qnetd host".formatted(device.name())));
                });
        targets.stream().filter(target -> !isDrawn(target, trouble)).forEach(target -> moves.add(moving(device, target, trouble)));
        return moves;
    }

    /// The host of any cluster node stands for that of a managed VM or floating IP address.
    private static Optional<ElementId> presentHost(QuorumDevice device, Facts facts) {
        Endpoints endpoints = Endpoints.of(facts);
        if (Members.of(facts).runsOwnQnetd()) {
            return facts.nodes().clusterNodes().stream().flatMap(node -> endpoints.of(node).host().stream()).findFirst();
        }
        return endpoints.place(device).flatMap(place -> endpoints.of(Part.of(place)).host());
    }

    private static boolean isDrawn(Destination target, Trouble trouble) {
        return trouble.topology().find(target.place()).isPresent();
    }

    /// The address stays with its machine, so either that machine moves or the device gets another address.
    static Edit moving(QuorumDevice device, Destination target, Trouble trouble) {
        Optional<ElementId> place = Optional.of(target.place());
        return switch (Endpoints.of(trouble.facts()).place(device).flatMap(trouble.topology()::find).orElse(null)) {
            case Host host when isDrawn(target, trouble) && isMovable(host, trouble) ->
                    changing("Move the qnetd host %s to %s".formatted(host.name(), target.phrase()), List.of(), device,
                            each -> each.withPlace(each.place().map(_ -> host.id())))
                            .then(hostMove(host, target, trouble));
            case Site _, Rack _ -> changing("Run the qnetd host %s in %s".formatted(device.name(), target.phrase()), target.added(), device,
                    each -> each.withPlace(place));
            case null, default -> toNewHost(device, target, trouble);
        };
    }

    private static Edit toNewHost(QuorumDevice device, Destination target, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        edits.apply(onNewHost("", target.added(), device, trouble.freeName(NEW_HOST), target.place()));
        AddQuorumDevice.installHost(edits.topology().quorumDevice().orElseThrow(), edits);
        return edits.edit("Run %s on a new qnetd host in %s".formatted(device.name(), target.phrase()));
    }

    private static Edit hostMove(Host host, Destination target, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        edits.apply(Edit.put("", target.added()));
        edits.move(host, target.place());
        return edits.edit("");
    }

    private static boolean isMovable(Host host, Trouble trouble) {
        Stream<Optional<ElementId>> used = Stream.concat(trouble.topology().all(VirtualMachine.class).map(VirtualMachine::host),
                trouble.topology().all(SharedStorage.class).map(SharedStorage::place));
        return trouble.facts().nodes().on(host.id()).isEmpty() && used.noneMatch(Optional.of(host.id())::equals)
                && !trouble.outage().failed().contains(Part.of(host.id()));
    }

    private static Edit onNewHost(String label, List<? extends Element> added, QuorumDevice device, String name, ElementId place) {
        UnaryOperator<QuorumDevice> moved =
                each -> each.withPlace(Optional.of(place)).withNet(Changes.option(each.net(), "host", Optional.of(name)));
        return changing(label, added, device, moved).assuming(List.of(Assumed.quorumHost(name)));
    }

    private static Edit changing(String label, List<? extends Element> added, QuorumDevice device, UnaryOperator<QuorumDevice> change) {
        return Edit.put(label, added).then(Edit.of(label, design -> Changes.element(design, device.id(), QuorumDevice.class, change)));
    }
}
