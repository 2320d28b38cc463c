package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.drop.NewService;
import org.quorate.compose.services.ColocatedWith;
import org.quorate.compose.services.Location;
import org.quorate.compose.services.ResourceSelection;
import org.quorate.compose.services.StartsAfter;
import org.quorate.compose.services.TypeChoice;
import org.quorate.model.AgentName;
import org.quorate.model.CibBoolean;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Replica;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;
import org.quorate.text.Names;

/// Puts volumes on a new DRBD resource, with its promotable clone and the constraints of their users.
///
/// Source: the blueprint `nfs-drbd`; RES-57 for live migration
final class NewDrbdResource {

    private static final AgentName AGENT = AgentName.ocf("linbit", "drbd");

    private final Draft draft;
    private final Fresh fresh;
    private final List<LocalVolume> volumes;
    private final List<Node> pair;
    private final List<Primitive> users;
    private final String name;
    private final List<String> volumeWork = new ArrayList<>();
    private final Edit edit;

    /// @param pair the node that is promoted first, and its peer
    NewDrbdResource(Draft draft, List<LocalVolume> volumes, List<Node> pair) {
        this.draft = draft;
        this.volumes = volumes;
        this.pair = pair;
        fresh = draft.fresh();
        users = volumes.stream().flatMap(volume -> volume.users().stream()).distinct().toList();
        name = freeName();
        edit = withConstraints(primitive()).then(mirroring());
    }

    Edit edit() {
        return edit;
    }

    private String freeName() {
        List<String> taken = draft.facts().primitives(AgentTrait.REPLICATED_DISK)
                .flatMap(each -> draft.facts().agent(each).owned(Asset.REPLICA)).toList();
        String wanted = volumes.getFirst().owner() instanceof VirtualMachine vm ? vm.name()
                : draft.facts().resources().outermost(users.getFirst()).name();
        return Identifiers.unique(wanted.replaceAll("[^\\w-]", "-"), 2, each -> !taken.contains(each));
    }

    private Primitive primitive() {
        String id = fresh.wanted("drbd-" + name);
        String parameter = draft.facts().agents().describe(AGENT).parameterOwning(Asset.REPLICA).orElseThrow();
        return NewService.of(fresh.id(Primitive.class, id), id, Optional.of(AGENT))
                .withInstanceAttributes(List.of(NvSet.of(Nv.of(parameter, name))));
    }

    private Edit withConstraints(Primitive primitive) {
        Edit cloned = Consequences.ofAgents(Edit.put("", primitive));
        Draft added = draft.next(cloned.apply(draft.design()));
        Clone clone = forPair(added.facts().resources().cloneOf(primitive.name()).orElseThrow());
        ResourceSelection dependents = new ResourceSelection(added, List.<Resource>copyOf(users));
        List<String> primary = List.of(clone.name());
        Edit tied = cloned.then(Edit.put("", clone)).then(new ColocatedWith(dependents).add(primary))
                .then(new StartsAfter(dependents).add(primary));
        if (draft.facts().locations().isSymmetric() && draft.facts().nodes().all().size() == pair.size()) {
            return tied;
        }
        Location location = new Location(added, clone.name(), added.fresh());
        return tied.then(Edit.put("", pair.stream().map(node -> location.exclusive(node.name())).toList()));
    }

    private Clone forPair(Clone clone) {
        Clone limited = TypeChoice.withMeta(clone, "clone-max", Optional.of("2"));
        limited = TypeChoice.withMeta(limited, "promoted-max", Optional.of(isDualPrimary() ? "2" : "1"));
        Optional<Replica.Mode> mode = Optional.of(Replica.Mode.SYNCHRONOUS);
        return limited.withReplicas(List.of(new Replica(pair.getFirst().name(), true, mode, Optional.empty()),
                new Replica(pair.getLast().name(), false, mode, Optional.empty())));
    }

    /// A VM needs its disks on both nodes while it migrates live.
    private boolean isDualPrimary() {
        return users.stream().allMatch(user -> user.meta("allow-migrate").filter(CibBoolean::isTrue).isPresent());
    }

    private Edit mirroring() {
        List<SharedStorage> disks = pair.stream().map(this::disksOf).toList();
        Edit mirrored = Edit.put("", disks.stream().filter(each -> draft.topology().find(each.id()).isEmpty()).toList());
        // An image file is replicated with the file system that holds it.
        List<LocalVolume> own = volumes.stream().filter(volume -> volume.lun().isPresent() || !volume.keepsPath()).toList();
        for (int number = 0; number < own.size(); number++) {
            LocalVolume volume = own.get(number);
            String device = "/dev/drbd/by-res/%s/%d".formatted(name, number);
            List<ElementId> mirrors = disks.stream().filter(each -> !each.place().equals(volume.disk().place())).map(SharedStorage::id)
                    .toList();
            mirrored = mirrored.then(volume.storedOn(volume.disk(), device, mirrors, draft));
            String holder = volume.disk().place().flatMap(draft.facts().nodes()::on).orElseThrow().name();
            volumeWork.add("%s to %s on %s".formatted(volume.owner().name(), device, holder));
        }
        return mirrored;
    }

    /// Returns the storage inside a node. Each node has disks, even if the design does not list them.
    private SharedStorage disksOf(Node node) {
        return draft.all(SharedStorage.class).filter(each -> each.place().equals(node.machine())).findFirst().orElseGet(() -> {
            String disks = fresh.wanted(node.name() + "-disks");
            return new SharedStorage(fresh.id(SharedStorage.class, disks), disks, node.machine(), Optional.empty(), List.of(), List.of(),
                    List.of());
        });
    }

    /// Returns the work on the nodes, in its order.
    static List<String> notes(List<NewDrbdResource> all) {
        String nodes = listed(all.stream().flatMap(each -> each.pair.stream()).map(Node::name));
        List<String> work = new ArrayList<>();
        String resources = (all.size() > 1 ? "each of " : "") + listed(all.stream().map(each -> each.name));
        work.add("Install DRBD on %s.".formatted(nodes));
        work.add("Provide backing devices of equal size on both nodes for %s.".formatted(resources));
        work.add("Define a DRBD resource for %s, with protocol C and its own port from 7788.".formatted(resources));
        work.add("Run drbdadm create-md and drbdadm up on both nodes.");
        work.add("Run drbdadm primary --force on the node that has the data.");
        all.forEach(each -> each.volumeWork.forEach(copy -> work.add("Stop the services, and copy the data of %s.".formatted(copy))));
        List<LocalVolume> volumes = all.stream().flatMap(each -> each.volumes.stream()).toList();
        if (volumes.stream().anyMatch(volume -> volume.owner() instanceof VirtualMachine)) {
            work.add("Enter the new disk paths in the configuration of each VM, on both hosts.");
        }
        if (volumes.stream().anyMatch(volume -> volume.keepsPath() && volume.lun().isPresent())) {
            work.add("Create each volume group or pool on its DRBD device.");
            work.add("For LVM, exclude the backing devices in lvm.conf.");
        }
        work.add("When both nodes are UpToDate, run drbdadm down on both.");
        work.add("Set fencing resource-and-stonith in DRBD.");
        work.add("Set the DRBD handlers fence-peer (crm-fence-peer.9.sh) and unfence-peer (crm-unfence-peer.9.sh).");
        if (all.stream().anyMatch(NewDrbdResource::isDualPrimary)) {
            work.add("For live migration, set allow-two-primaries in the DRBD configuration of %s."
                    .formatted(listed(all.stream().filter(NewDrbdResource::isDualPrimary).map(each -> each.name))));
        }
        return work;
    }

    private static String listed(Stream<String> names) {
        return Names.listed(names.distinct().toList());
    }
}
