package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.compose.fencing.SbdDiskFencing;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.SharedStorage.Lun;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;

/// Creates SBD disks on arrays, and makes them the last fencing level of some nodes.
///
/// Source: sbd(8): one or three raw shared disks, of which a majority must remain
final class SbdDisks {

    static final int REDUNDANT = 3;

    private static final Pattern FILE_PROTOCOL = Pattern.compile("(?i)nfs|smb|cifs|ceph ?fs|gluster");

    private final Trouble trouble;
    private final EditSequence edits;
    private final List<String> present;

    SbdDisks(Trouble trouble, EditSequence edits) {
        this.trouble = trouble;
        this.edits = edits;
        present = paths(trouble.facts());
    }

    /// Whether the disks can be set up. Those of a cloud, and existing ones on unknown storage, are left to the owner.
    static boolean arePossible(Facts facts) {
        boolean areKnown = !facts.sbd().hasDisks() || (!paths(facts).isEmpty() && holders(facts).size() == paths(facts).size());
        return facts.fencing().isEnabled() && facts.platform().isEmpty() && areKnown;
    }

    private static List<String> paths(Facts facts) {
        return facts.sbd().disks().value().orElse(List.of());
    }

    /// Returns the storage of each existing disk.
    static List<SharedStorage> holders(Facts facts) {
        List<SharedStorage> holders = new ArrayList<>();
        for (String path : paths(facts)) {
            facts.topology().all(SharedStorage.class).filter(each -> holds(each, path)).findFirst().ifPresent(holders::add);
        }
        return holders;
    }

    private static boolean holds(SharedStorage storage, String path) {
        return storage.luns().stream().anyMatch(lun -> lun.holds(path));
    }

    /// Returns the arrays that can provide a disk, those that already do so first. The disks inside a host fail with that host.
    static List<SharedStorage> arrays(Facts facts) {
        PlaceTree places = PlaceTree.of(facts.topology());
        return Stream.concat(holders(facts).stream(), facts.topology().all(SharedStorage.class)).distinct()
                .filter(each -> !places.isInMachine(each) && !FILE_PROTOCOL.matcher(each.protocol().orElse("")).find()).toList();
    }

    /// Returns the nodes that are fenced through the disks afterwards. sbd resets a remote node that loses them, so remote nodes are
    /// included only if they need SBD.
    static List<Node> nodes(Facts facts, boolean includesRemoteNodes) {
        return facts.nodes().all().stream().filter(node -> node.isClusterNode() || (node.kind() == Node.Kind.REMOTE
                && (includesRemoteNodes || facts.fencing().isByWatchdog(node) || facts.fencing().isByDisk(node)))).toList();
    }

    /// Returns an array in a site, or else a new target.
    ElementId inSite(ElementId site) {
        PlaceTree places = PlaceTree.of(edits.topology());
        Optional<ElementId> array =
                arrays(trouble.facts()).stream().map(SharedStorage::id).filter(id -> places.isIn(id, site)).findFirst();
        Optional<ElementId> rack = edits.topology().all(Rack.class).map(Rack::id).filter(id -> places.isIn(id, site)).findFirst();
        return array.orElseGet(() -> new SbdTarget(edits).add(rack.or(() -> Optional.of(site))));
    }

    /// Sets up one disk on each storage, behind the BMCs.
    void setUp(List<ElementId> storages, List<Node> nodes) {
        edits.apply(AddFenceDevice.forUncovered(nodes, trouble));
        List<String> paths = new ArrayList<>();
        for (ElementId storage : storages) {
            paths.add(provideDisk(array(storage)));
            nodes.forEach(node -> host(node).ifPresent(host -> new SbdTarget(edits).giveAccess(host, array(storage))));
        }
        List<String> names = nodes.stream().map(Node::name).toList();
        edits.apply(Edit.of("", design -> SbdDiskFencing.added(design, paths, names)));
    }

    private SharedStorage array(ElementId id) {
        return edits.topology().find(id, SharedStorage.class).orElseThrow();
    }

    /// A VM reaches storage through its host.
    private Optional<Host> host(Node node) {
        return edits.topology().find(Endpoints.of(trouble.facts()).of(node).host(), Host.class);
    }

    /// A new disk gets its own volume, because `sbd create` overwrites it.
    private String provideDisk(SharedStorage array) {
        Optional<String> existing = present.stream().filter(path -> holds(array, path)).findFirst();
        if (existing.isPresent()) {
            return existing.get();
        }
        String name = Identifiers.unique("sbd", 2, free -> array.luns().stream().noneMatch(lun -> lun.name().equals(free)));
        String path = "/dev/disk/by-id/%s-%s".formatted(array.id().value(), name);
        Lun disk = new Lun(name, Optional.of(path), Optional.empty(), List.of(), List.of(), Optional.empty());
        edits.apply(Edit.of("", design -> Changes.element(design, array.id(), SharedStorage.class,
                each -> each.withLuns(Stream.concat(each.luns().stream(), Stream.of(disk)).toList())))
                .assuming(List.of(new Assumed(Assumed.SBD_DISK, path))));
        return path;
    }
}
