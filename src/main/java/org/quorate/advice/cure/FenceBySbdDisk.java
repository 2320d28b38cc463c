package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.ElementId;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Adds an SBD disk as the last fencing level. It needs no answer from the lost node, and is also safe for remote nodes. If no single
/// disk survives every failure, three disks in three places do. [TwoRooms] places those of a cluster in two sites.
final class FenceBySbdDisk implements StandardDesign {

    private static final int MOST_ARRAYS = 2;

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        Facts facts = trouble.facts();
        if (!SbdDisks.arePossible(facts)) {
            return List.of();
        }
        List<ElementId> holders = SbdDisks.holders(facts).stream().map(SharedStorage::id).toList();
        boolean losesDisk = !holders.stream().allMatch(trouble.outage()::works);
        boolean lacksLevel = trouble.unfenced().stream().anyMatch(node -> node.kind() != Node.Kind.GUEST && !facts.fencing().isByDisk(
                node));
        List<Candidate> candidates = new ArrayList<>();
        if (lacksLevel && !holders.isEmpty()) {
            candidates.add(candidate(trouble, new EditSequence(trouble), holders));
        } else if (lacksLevel) {
            candidates.addAll(withOneDisk(trouble));
        }
        if ((losesDisk || (lacksLevel && holders.isEmpty())) && new Places(trouble).clusterSites().size() != 2) {
            withThreeDisks(trouble).ifPresent(candidates::add);
        }
        return candidates;
    }

    /// An array in a place without nodes comes first, because it fails with none of them.
    private static List<Candidate> withOneDisk(Trouble trouble) {
        List<Candidate> candidates = new ArrayList<>();
        SbdDisks.arrays(trouble.facts()).stream().filter(array -> trouble.outage().works(array.id()))
                .sorted(Comparator.comparing(array -> sharesRackWithNode(array, trouble))).limit(MOST_ARRAYS)
                .forEach(array -> candidates.add(candidate(trouble, new EditSequence(trouble), List.of(array.id()))));
        Optional<Destination> place = AddQuorumDevice.independentPlaces(trouble).stream().findFirst();
        EditSequence edits = new EditSequence(trouble);
        place.ifPresent(each -> edits.apply(Edit.put("", each.added())));
        Optional<ElementId> site = new Places(trouble).clusterSites().stream().findFirst();
        candidates.add(candidate(trouble, edits, List.of(new SbdTarget(edits).add(place.map(Destination::place).or(() -> site)))));
        return candidates;
    }

    private static boolean sharesRackWithNode(SharedStorage array, Trouble trouble) {
        PlaceTree places = PlaceTree.of(trouble.topology());
        return trouble.topology().find(array.place(), Rack.class).filter(rack -> trouble.facts().nodes().all().stream()
                .flatMap(node -> node.machine().stream()).anyMatch(machine -> places.isIn(machine, rack.id()))).isPresent();
    }

    private static Optional<Candidate> withThreeDisks(Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        List<ElementId> sites = new Places(trouble).clusterSites();
        List<ElementId> storages = sites.size() > 1
                ? sites.stream().limit(SbdDisks.REDUNDANT).map(new SbdDisks(trouble, edits)::inSite).toList()
                : inThreeRacks(trouble, edits, sites.stream().findFirst());
        boolean isNew = !storages.equals(SbdDisks.holders(trouble.facts()).stream().map(SharedStorage::id).toList());
        return isNew ? Optional.of(candidate(trouble, edits, storages)) : Optional.empty();
    }

    /// Uses the existing arrays first, but only one of each rack.
    private static List<ElementId> inThreeRacks(Trouble trouble, EditSequence edits, Optional<ElementId> site) {
        List<ElementId> racks = trouble.topology().all(Rack.class).map(Rack::id).toList();
        List<ElementId> freeRacks = new ArrayList<>(racks);
        List<ElementId> storages = new ArrayList<>();
        for (SharedStorage array : SbdDisks.arrays(trouble.facts())) {
            Optional<ElementId> rack = array.place().filter(racks::contains);
            if (storages.size() < SbdDisks.REDUNDANT && (rack.isEmpty() || freeRacks.remove(rack.get()))) {
                storages.add(array.id());
            }
        }
        while (storages.size() < SbdDisks.REDUNDANT) {
            Optional<ElementId> place = racks.isEmpty() ? site
                    : Optional.of(freeRacks.isEmpty() ? edits.drop(PaletteItem.RACK, site) : freeRacks.removeFirst());
            storages.add(new SbdTarget(edits).add(place));
        }
        return storages;
    }

    private static Candidate candidate(Trouble trouble, EditSequence edits, List<ElementId> storages) {
        boolean needsRemoteNodes = trouble.unfenced().stream().anyMatch(node -> node.kind() == Node.Kind.REMOTE);
        List<Node> nodes = SbdDisks.nodes(trouble.facts(), needsRemoteNodes);
        new SbdDisks(trouble, edits).setUp(storages, nodes);
        List<String> names = storages.stream().map(id -> edits.topology().find(id).orElseThrow().name()).toList();
        String label = "Fence %s through %s on %s".formatted(Ranges.of(nodes.stream().map(Node::name).toList()),
                Count.form(storages.size(), "an SBD disk", "SBD disks"), Names.listed(names));
        // Cluster nodes on their own hosts are as safe with the simpler diskless SBD.
        Effort effort = FenceByWatchdog.suffices(trouble.facts(), trouble.unfenced()) ? Effort.MACHINE : Effort.EQUIPMENT;
        return new Candidate(edits.edit(label), Optional.of(nodes.getFirst().element()), effort);
    }
}
