package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.model.ElementId;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Lets a cluster in two sites survive the loss of either one. A third site gets everything that breaks a tie: the quorum device, the
/// witness of mirrored volumes, and the third of three SBD disks.
final class TwoRooms implements StandardDesign {

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<ElementId> rooms = new Places(trouble).clusterSites();
        boolean separatesRooms = !rooms.stream().allMatch(trouble.outage()::works)
                || !trouble.topology().all(SiteLink.class).map(SiteLink::id).allMatch(trouble.outage()::works);
        boolean losesDisk = !SbdDisks.holders(trouble.facts()).stream().map(SharedStorage::id).allMatch(trouble.outage()::works);
        if (rooms.size() != 2 || !(separatesRooms || losesDisk)) {
            return List.of();
        }
        Destination third = Destination.thirdSite(rooms, trouble);
        return Stream.of(withoutNewDisks(trouble, rooms, third), withThreeDisks(trouble, rooms, third)).flatMap(Optional::stream).toList();
    }

    /// Cluster nodes on their own hosts need no disks. A single change is left to its own cure.
    private static Optional<Candidate> withoutNewDisks(Trouble trouble, List<ElementId> rooms, Destination third) {
        ThirdSite site = new ThirdSite(trouble, rooms, third, true);
        Facts facts = site.edits.draft().facts();
        List<Node> nodes = facts.nodes().clusterNodes();
        if (FenceByWatchdog.suffices(facts, nodes)) {
            site.add("enable diskless SBD", FenceByWatchdog.edit("", nodes, trouble));
        }
        return site.changes.size() > 1 ? Optional.of(site.candidate()) : Optional.empty();
    }

    private static Optional<Candidate> withThreeDisks(Trouble trouble, List<ElementId> rooms, Destination third) {
        if (!SbdDisks.arePossible(trouble.facts())) {
            return Optional.empty();
        }
        // The disks break the tie between two nodes.
        ThirdSite site = new ThirdSite(trouble, rooms, third, trouble.facts().nodes().clusterNodes().size() != 2);
        SbdDisks disks = new SbdDisks(trouble, site.edits);
        List<ElementId> storages = Stream.concat(rooms.stream(), Stream.of(third.place())).map(disks::inSite).toList();
        if (SbdDisks.holders(trouble.facts()).stream().map(SharedStorage::id).toList().containsAll(storages)) {
            return Optional.empty();
        }
        // A remote node in a room loses its BMC with that room.
        disks.setUp(storages, SbdDisks.nodes(trouble.facts(), true));
        site.changes.add("fence through three SBD disks");
        return Optional.of(site.candidate());
    }

    /// Collects the changes of one candidate, beginning with the vote and the witness.
    private static final class ThirdSite {

        private final Destination third;
        private final EditSequence edits;
        private final List<String> changes = new ArrayList<>();

        ThirdSite(Trouble trouble, List<ElementId> rooms, Destination third, boolean needsVote) {
            this.third = third;
            edits = new EditSequence(trouble);
            edits.apply(Edit.put("", third.added()));
            Optional<QuorumDevice> device = trouble.topology().quorumDevice();
            Optional<ElementId> site = new Places(trouble).site(device.flatMap(Endpoints.of(trouble.facts())::place));
            if (needsVote && device.isEmpty() && AddQuorumDevice.fits(trouble)) {
                add("add a quorum device", AddQuorumDevice.edit(trouble, Optional.of(third)));
            } else if (site.filter(rooms::contains).isPresent()) {
                add("move the quorum device", MoveQuorumDevice.moving(device.orElseThrow(), third, trouble));
            }
            MoveWitness.edit(trouble, third).ifPresent(edit -> add("run the witness", edit));
        }

        void add(String change, Edit edit) {
            changes.add(change);
            edits.apply(edit);
        }

        Candidate candidate() {
            String label = "Use %s as the third place: %s".formatted(third.phrase(), Names.listed(changes));
            return new Candidate(edits.edit(label), Optional.empty(), Effort.MACHINE);
        }
    }
}
