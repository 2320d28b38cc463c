package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.PlaceTree;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

/// Moves a switch, storage or server from a failed rack to another one in its site, or an unmanaged VM to another host.
/// Storage inside a machine is a part of that machine, and stays there.
final class MoveDependency implements Cure {

    private static final int MOST_OBJECTS = 3;

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        Stream<ElementId> destinations = trouble.cuts().flatMap(cut -> cut.route().flow().destinations().stream())
                .flatMap(end -> end.needs().stream()).filter(part -> part.aspect() == Part.Aspect.WHOLE).map(Part::element);
        Stream<ElementId> nodes = trouble.facts().nodes().all().stream().flatMap(node -> node.machine().stream());
        // A switch that is only planned moves without an interruption.
        Stream<ElementId> switches = trouble.cutting(Switch.class).map(Switch::id)
                .sorted(Comparator.comparing(trouble.unchanged().design().topology().elements()::contains));
        return Stream.of(switches, destinations, nodes).flatMap(ids -> ids).distinct()
                .flatMap(id -> trouble.topology().find(id).stream()).map(element -> moves(element, trouble))
                .filter(moves -> !moves.isEmpty()).limit(MOST_OBJECTS).flatMap(List::stream).toList();
    }

    private static List<Candidate> moves(Element element, Trouble trouble) {
        return switch (element) {
            case VirtualMachine vm when !trouble.works(vm.host()) && !isManaged(vm, trouble) ->
                    toOtherHost(vm, trouble);
            case SharedStorage local when PlaceTree.of(trouble.topology()).isInMachine(local) -> List.of();
            case Equipment equipment when !trouble.works(equipment.place()) && nodesOn(equipment, trouble) == 0 ->
                    new Places(trouble).otherPlaces(equipment).stream()
                            .filter(place -> new Places(trouble).isSameSite(Optional.of(place), equipment.place()))
                            .map(place -> toPlace(equipment, place, trouble)).toList();
            default -> List.of();
        };
    }

    private static boolean isManaged(VirtualMachine vm, Trouble trouble) {
        return Endpoints.of(trouble.facts()).of(Part.of(vm.id())).resource().isPresent();
    }

    private static long nodesOn(Equipment host, Trouble trouble) {
        return trouble.facts().nodes().all().stream()
                .filter(node -> Endpoints.of(trouble.facts()).of(node).host().equals(Optional.of(host.id()))).count();
    }

    private static Candidate toPlace(Equipment equipment, ElementId target, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        edits.move(equipment, target);
        return moving(equipment, trouble.name(target), edits.edit(""), Effort.MACHINE);
    }

    /// Tries the working host with the fewest nodes, and a new host beside the failed one.
    private static List<Candidate> toOtherHost(VirtualMachine guest, Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        trouble.topology().all(Host.class).filter(host -> trouble.outage().works(host.id()))
                .min(Comparator.comparingLong(host -> nodesOn(host, trouble))).ifPresent(host -> candidates
                        .add(moving(guest, host.name(), Edit.put("", guest.withHost(Optional.of(host.id()))), Effort.CONFIGURATION)));
        trouble.topology().find(guest.host(), Host.class).filter(old -> trouble.works(old.place())).ifPresent(old -> {
            EditSequence edits = new EditSequence(trouble);
            Host host = edits.addHost(guest.name() + "-host", old);
            edits.apply(Edit.put("", guest.withHost(Optional.of(host.id()))));
            candidates.add(moving(guest, "a separate host", edits.edit(""), Effort.MACHINE));
        });
        return candidates;
    }

    private static Candidate moving(Element element, String target, Edit move, Effort effort) {
        Edit edit = Edit.of("Move %s to %s".formatted(element.name(), target), move.change()).assuming(move.assumed());
        return new Candidate(edit, Optional.of(element.id()), effort);
    }
}
