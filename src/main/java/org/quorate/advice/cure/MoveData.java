package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Moves the disks of managed VMs from the storage inside a failed host to an existing array.
final class MoveData implements Cure {

    private static final int MOST_ARRAYS = 2;
    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        PlaceTree places = PlaceTree.of(trouble.topology());
        List<SharedStorage> arrays = trouble.topology().all(SharedStorage.class)
                .filter(each -> !places.isInMachine(each) && trouble.outage().works(each.id())).limit(MOST_ARRAYS).toList();
        List<Candidate> candidates = new ArrayList<>();
        for (SharedStorage local : trouble.topology().all(SharedStorage.class).toList()) {
            if (places.isInMachine(local) && !trouble.works(local.place())) {
                arrays.forEach(array -> moving(local, array, trouble).ifPresent(candidates::add));
            }
        }
        return candidates;
    }

    private static Optional<Candidate> moving(SharedStorage local, SharedStorage array, Trouble trouble) {
        List<Element> moved = new ArrayList<>();
        for (VirtualMachine vm : trouble.topology().all(VirtualMachine.class).toList()) {
            if (vm.storage().contains(local.id()) && trouble.facts().endpoints().isManagedVm(Part.of(vm.id()))) {
                Stream<ElementId> others = vm.storage().stream().filter(id -> !id.equals(local.id()));
                moved.add(vm.withStorage(Stream.concat(others, Stream.of(array.id())).distinct().toList()));
            }
        }
        if (moved.isEmpty()) {
            return Optional.empty();
        }
        String label = "Move the disks of %s from %s to %s".formatted(Names.listed(moved.stream().map(Element::name).toList(), NAMED),
                local.name(), array.name());
        return Optional.of(new Candidate(Edit.put(label, moved), Optional.of(moved.getFirst().id()), Effort.CONFIGURATION)
                .needing("Copy the disks while each VM is stopped, and enter their new paths in its libvirt configuration on all hosts."));
    }
}
