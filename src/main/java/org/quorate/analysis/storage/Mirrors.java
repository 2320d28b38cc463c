package org.quorate.analysis.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;

/// Lists the users of mirrored volumes. Arrays mirror a volume themselves, but disks inside machines need a resource that replicates them.
public final class Mirrors {

    /// @param user           a resource, or a VM that the cluster does not manage
    /// @param copies         the storages with a copy, first the one that lists the volume
    /// @param isUnreplicated whether a copy is inside a machine, and no resource replicates it
    public record Use(Element user, Flow flow, List<SharedStorage> copies, boolean isUnreplicated) {
    }

    private final Facts facts;
    private final List<SharedVolume> volumes;
    private final List<Use> uses = new ArrayList<>();

    private Mirrors(Facts facts) {
        this.facts = facts;
        volumes = SharedVolume.in(facts.topology()).stream().filter(volume -> volume.copies().size() > 1).toList();
        if (volumes.isEmpty()) {
            return;
        }
        for (Primitive resource : facts.topology().all(Primitive.class).toList()) {
            Flows.of(facts).places(resource).stream().findFirst().ifPresent(node -> add(resource, Flows.of(facts).of(resource, node)));
        }
        facts.topology().all(VirtualMachine.class).forEach(vm -> add(vm, Flows.of(facts).disks(vm)));
    }

    public static Mirrors of(Facts facts) {
        return facts.keep(Mirrors.class, () -> new Mirrors(facts));
    }

    public List<Use> uses() {
        return Collections.unmodifiableList(uses);
    }

    /// Whether a resource replicates a volume between machines. The cluster then chooses the copy that serves, and needs no witness.
    public boolean isReplicatedByCluster(SharedVolume volume) {
        PlaceTree places = PlaceTree.of(facts.topology());
        List<Use> own = uses.stream().filter(use -> use.copies().stream().map(Element::id).toList().equals(volume.copies())).toList();
        return !own.isEmpty() && own.stream().allMatch(use -> !use.isUnreplicated() && use.copies().stream().allMatch(places::isInMachine));
    }

    private void add(Element user, List<Flow> flows) {
        for (Flow flow : flows) {
            List<SharedStorage> copies = flow.destinations().stream().flatMap(copy -> copy.needs().stream().limit(1))
                    .flatMap(part -> facts.topology().find(part.element(), SharedStorage.class).stream()).toList();
            if (flow.purpose() == Flow.Purpose.STORAGE && copies.size() > 1) {
                uses.add(new Use(user, flow, copies, isUnreplicated(user, flow, copies)));
            }
        }
    }

    private boolean isUnreplicated(Element user, Flow flow, List<SharedStorage> copies) {
        PlaceTree places = PlaceTree.of(facts.topology());
        List<Machine> machines = copies.stream().flatMap(copy -> places.machine(copy).stream()).toList();
        List<Primitive> replicators = facts.primitives(AgentTrait.REPLICATED_DISK).filter(each -> runsOnAll(each, machines)).toList();
        List<String> names = replicators.stream().flatMap(each -> facts.agent(each).owned(Asset.REPLICA)).toList();
        boolean isNeeded = user instanceof Primitive resource && replicators.stream().anyMatch(each -> needs(resource, each));
        return !machines.isEmpty() && !isNeeded && !names.containsAll(volumeNames(flow, copies));
    }

    /// Only a clone has an instance on each machine at the same time.
    private boolean runsOnAll(Primitive replicator, List<Machine> machines) {
        List<ElementId> own = Flows.of(facts).places(replicator).stream().flatMap(node -> node.machine().stream()).toList();
        return facts.resources().cloneOf(replicator.name()).isPresent() && machines.stream().map(Element::id).allMatch(own::contains);
    }

    private boolean needs(Primitive user, Primitive replicator) {
        Resource service = facts.resources().outermost(user);
        Resource clone = facts.resources().outermost(replicator);
        return StorageUse.of(facts).isOnDrbd(user) || facts.colocations().follows(service, clone)
                || facts.startOrder().isBefore(clone, service);
    }

    /// A VM that names only its storage can be on any volume with these copies.
    private List<String> volumeNames(Flow flow, List<SharedStorage> copies) {
        List<ElementId> ids = copies.stream().map(Element::id).toList();
        List<String> names = volumes.stream().filter(volume -> volume.copies().equals(ids)).map(volume -> volume.lun().name()).toList();
        return names.isEmpty() || names.contains(flow.subject()) ? List.of(flow.subject()) : names;
    }
}
