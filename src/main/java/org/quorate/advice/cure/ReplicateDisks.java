package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flows;
import org.quorate.compose.Draft;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Replicates all local data of two nodes with DRBD, if there is no array. Services that fail over separately get a DRBD resource each.
final class ReplicateDisks implements StandardDesign {

    private static final int NAMED = 3;

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<LocalVolume> volumes = LocalData.in(trouble);
        if (volumes.isEmpty() || !LocalData.arraysFor(volumes, trouble).isEmpty()) {
            return List.of();
        }
        List<String> owners = volumes.stream().map(volume -> volume.owner().name()).distinct().toList();
        Edit edit = Edit.of("Replicate the disks of %s with DRBD".formatted(Names.listed(owners, NAMED)), design -> design);
        Draft draft = new Draft(trouble.design(), trouble.facts());
        List<NewDrbdResource> resources = new ArrayList<>();
        for (List<LocalVolume> together : movingTogether(volumes, trouble.facts())) {
            Optional<List<Node>> pair = pair(together, trouble.facts());
            if (pair.isEmpty()) {
                return List.of();
            }
            NewDrbdResource resource = new NewDrbdResource(draft, together, pair.get());
            resources.add(resource);
            edit = edit.then(resource.edit());
            draft = draft.next(resource.edit().apply(draft.design()));
        }
        return List.of(new Candidate(edit, Optional.of(volumes.getFirst().owner().id()), Candidate.Effort.EQUIPMENT,
                List.of(), false).needing(NewDrbdResource.notes(resources)));
    }

    /// Pacemaker can promote two DRBD resources on different nodes, so the volumes of resources that run together need a common one.
    private static List<List<LocalVolume>> movingTogether(List<LocalVolume> volumes, Facts facts) {
        List<List<LocalVolume>> sets = new ArrayList<>();
        for (LocalVolume volume : volumes) {
            List<List<LocalVolume>> tied =
                    sets.stream().filter(set -> set.stream().anyMatch(other -> areTied(volume, other, facts))).toList();
            List<LocalVolume> joined = new ArrayList<>();
            tied.forEach(joined::addAll);
            joined.add(volume);
            sets.removeAll(tied);
            sets.add(joined);
        }
        return sets;
    }

    private static boolean areTied(LocalVolume one, LocalVolume other, Facts facts) {
        List<String> own = services(one, facts);
        List<String> others = services(other, facts);
        return !Collections.disjoint(own, others)
                || own.stream().anyMatch(service -> others.stream().anyMatch(each -> facts.colocations().areTied(service, each)));
    }

    private static List<String> services(LocalVolume volume, Facts facts) {
        return volume.users().stream().map(user -> facts.resources().outermost(user).name()).toList();
    }

    /// Returns empty unless all users can run on the same two nodes, and these hold the disks. The node with the first volume is first.
    private static Optional<List<Node>> pair(List<LocalVolume> volumes, Facts facts) {
        List<Node> nodes = new ArrayList<>();
        for (LocalVolume volume : volumes) {
            Optional<Node> holder = volume.disk().place().flatMap(facts.nodes()::on).filter(ReplicateDisks::hasOwnDisks);
            if (holder.isEmpty()) {
                return Optional.empty();
            }
            nodes.add(holder.get());
            for (Primitive user : volume.users()) {
                Flows.of(facts).places(user).stream().filter(ReplicateDisks::hasOwnDisks).forEach(nodes::add);
            }
        }
        return Optional.of(nodes.stream().distinct().toList())
                .filter(pair -> pair.size() == 2 && pair.stream().allMatch(node -> node.machine().isPresent()));
    }

    private static boolean hasOwnDisks(Node node) {
        return node.kind() != Node.Kind.GUEST;
    }
}
