package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.storage.StorageKind;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.compose.cabling.StorageCables;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.VolumeUse;
import org.quorate.simulate.fencing.QuorumDevices;
import org.quorate.text.Names;

/// Places and what surrounds the machines, from the palette.
final class NewPlace {

    private final Draft draft;
    private final Fresh fresh;

    NewPlace(Draft draft) {
        this.draft = draft;
        this.fresh = draft.fresh();
    }

    Verdict site(Optional<Element> onto) {
        if (onto.isPresent()) {
            return Verdict.refused("A site cannot be placed in " + Words.a(draft, onto.get()));
        }
        String name = fresh.next(names(Site.class), "site1");
        return Verdict.of(Offer.adding("Add site " + name, name + " becomes a site",
                List.of(new Site(fresh.id(Site.class, name), name, Optional.empty()))));
    }

    Verdict rack(Optional<Element> onto) {
        if (onto.isPresent() && !(onto.get() instanceof Site)) {
            return Verdict.refused("A rack cannot be placed in " + Words.a(draft, onto.get()));
        }
        String name = fresh.next(names(Rack.class), "rack-1");
        return Verdict.of(Offer.adding("Add rack " + name, name + " becomes a rack" + in(onto),
                List.of(new Rack(fresh.id(Rack.class, name), name, onto.map(Element::id)))));
    }

    /// In a rack a PDU on the feed that serves the rack least; where that is the site's only one and serves the rack already, on a second
    /// feed. In a site another feed.
    Verdict power(Optional<Element> onto) {
        Optional<Element> place = onto.flatMap(draft::placeOf);
        return switch (place.orElse(null)) {
            case Rack rack -> Verdict.of(pdu(rack));
            case Site site -> Verdict.of(feed(site));
            case null, default -> Verdict.refused("Drop this item on a rack to add a PDU, or on a site to add a power feed");
        };
    }

    private Offer feed(Site site) {
        PowerFeed feed = newFeed(Optional.of(site.id()));
        return Offer.adding("Add " + feed.name(), feed.name() + " becomes a power feed of " + site.name(), List.of(feed));
    }

    /// Another feed of the site where power distribution units stand, and they draw from it.
    Offer feed(List<Pdu> units) {
        PowerFeed feed = newFeed(PlaceTree.of(draft.topology()).site(units.getFirst()));
        List<Element> made = new ArrayList<>(List.of(feed));
        units.forEach(unit -> made.add(unit.withFeed(Optional.of(feed.id()))));
        return Offer.adding("Add " + feed.name(), Names.listed(units.stream().map(Pdu::name).toList()) + " on " + feed.name(), made);
    }

    PowerFeed newFeed(Optional<ElementId> site) {
        List<PowerFeed> present = feeds(site).toList();
        List<String> letters = present.stream().flatMap(feed -> feed.letter().stream()).toList();
        // Feeds without a letter count as the first ones.
        String letter = Stream.iterate('A', c -> (char) (c + 1)).map(String::valueOf).filter(c -> !letters.contains(c))
                .skip(present.size() - letters.size()).findFirst().orElseThrow();
        String name = fresh.wanted("feed-" + letter.toLowerCase(java.util.Locale.ROOT));
        return new PowerFeed(fresh.id(PowerFeed.class, name), name, site, Optional.of(letter), Optional.empty(), false);
    }

    private Stream<PowerFeed> feeds(Optional<ElementId> site) {
        return draft.all(PowerFeed.class).filter(feed -> feed.site().equals(site));
    }

    private Offer pdu(Rack rack) {
        List<Pdu> there = draft.all(Pdu.class).filter(pdu -> pdu.rack().equals(Optional.of(rack.id()))).toList();
        Optional<PowerFeed> least = feeds(rack.site()).min(Comparator.comparingLong(feed ->
                there.stream().filter(pdu -> pdu.feed().equals(Optional.of(feed.id()))).count()));
        boolean single = feeds(rack.site()).count() == 1 && there.stream().anyMatch(pdu -> pdu.feed().equals(least.map(PowerFeed::id)));
        PowerFeed feed = least.filter(_ -> !single).orElseGet(() -> newFeed(rack.site()));
        String name = fresh.next(names(Pdu.class), "pdu-1");
        Pdu pdu = new Pdu(fresh.id(Pdu.class, name), name, Optional.of(rack.id()), Optional.of(feed.id()), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty());
        List<Element> made = new ArrayList<>(List.of(pdu));
        if (least.isEmpty() || single) {
            made.add(feed);
        }
        return Offer.adding("Add PDU " + name, name + " becomes a PDU of " + rack.name() + " on " + feed.name(), made);
    }

    /// A link from the site of the drop to each other site. Elsewhere, a link between any two sites.
    Verdict siteLink(Optional<Element> onto) {
        List<Site> sites = draft.all(Site.class).toList();
        List<Offer> offers = new ArrayList<>();
        for (int i = 0; i < sites.size(); i++) {
            for (Site other : sites.subList(i + 1, sites.size())) {
                if (!(onto.orElse(null) instanceof Site site) || site.equals(sites.get(i)) || site.equals(other)) {
                    offers.addAll(Linking.sites(draft, sites.get(i), other).choices());
                }
            }
        }
        return offers.isEmpty() ? Verdict.refused("A site link needs two sites. Add a site first") : new Verdict.Offers(offers);
    }

    /// A network of each purpose. The switch that it is dropped on carries it.
    Verdict network(Optional<Element> onto) {
        Optional<Switch> carrier = onto.flatMap(each -> draft.find(each.id(), Switch.class));
        return new Verdict.Offers(Stream.of(Network.Purpose.values()).map(purpose -> {
            String word = purpose.name().toLowerCase(java.util.Locale.ROOT);
            String name = fresh.wanted(word + "-net");
            Network network = new Network(fresh.id(Network.class, name), name, purpose, Optional.empty(), false);
            List<Element> made = new ArrayList<>(List.of(network));
            carrier.ifPresent(device -> made.add(device.withNetworks(Stream.concat(device.networks().stream(), Stream.of(network.id())).toList())));
            return Offer.adding("Add network " + name,
                    name + " becomes a " + word + " network" + carrier.map(device -> " on " + device.name()).orElse(""), made);
        }).toList());
    }

    /// New storage that holds the disks of these VMs and the devices of these resources; empty unless each object is one of those.
    Optional<Offer> storageFor(List<Element> users) {
        List<Primitive> resources = users.stream().flatMap(user -> switch (user) {
            case VirtualMachine vm -> draft.resourceOf(vm).filter(_ -> draft.role(vm).isManaged()).stream();
            case Primitive primitive when !draft.topology().isFenceDevice(primitive) && primitive.parameter(VolumeUse.DEVICE).isPresent() ->
                    Stream.of(primitive);
            default -> Stream.<Primitive>empty();
        }).toList();
        if (users.isEmpty() || resources.size() < users.size()) {
            return Optional.empty();
        }
        Offer plain = storage(Optional.empty()).choices().getFirst();
        SharedStorage storage = plain.edit().apply(draft.design()).topology().find(plain.shows().getFirst(), SharedStorage.class).orElseThrow();
        return Optional.of(new Offer(storage.name() + " becomes the shared storage of " + Names.listed(users.stream().map(Element::name).toList(), 4),
                plain.edit().then(VolumeUse.store(storage, resources)), plain.shows()));
    }

    Verdict storage(Optional<Element> onto) {
        Optional<Element> place = onto.flatMap(draft::placeOf);
        if (onto.isPresent() && place.isEmpty()) {
            return Verdict.refused("Shared storage must be in a rack or a site");
        }
        List<SharedStorage> arrays = draft.all(SharedStorage.class).filter(each -> !PlaceTree.of(draft.topology()).isInMachine(each)).toList();
        String name = fresh.next(arrays.stream().filter(each -> StorageKind.of(each, draft.topology()) == StorageKind.ARRAY).map(Element::name),
                "san-1");
        String protocol = arrays.stream().flatMap(each -> each.protocol().stream()).findFirst().orElse("iSCSI");
        SharedStorage storage = StorageCables.addedTo(new SharedStorage(fresh.id(SharedStorage.class, name), name, place.map(Element::id),
                Optional.of(protocol), List.of(), List.of(), List.of()), draft.design());
        Offer offer = Offer.adding("Add storage " + name, name + " becomes shared storage" + in(place), List.of(storage))
                .assuming(List.of(new Assumed("storage protocol", protocol, List.of(name))));
        List<String> networks =
                storage.ports().stream().flatMap(port -> draft.topology().find(port.network()).stream()).map(Element::name).distinct().toList();
        return Verdict.of(networks.isEmpty() ? offer : offer.assuming(List.of(new Assumed("storage network", Names.listed(networks)))));
    }

    /// Its algorithm is `ffsplit`, which gives a vote to one half of an even cluster, where that is even; otherwise `lms`.
    ///
    /// Source: corosync-qdevice(8), "algorithm"
    Verdict quorumDevice(Optional<Element> onto) {
        Optional<QuorumDevice> present = draft.topology().quorumDevice();
        if (present.isPresent()) {
            return Verdict.refused("The cluster already has a quorum device: " + present.get().name());
        }
        if (onto.isPresent() && onto.get() instanceof Machine machine && draft.role(machine) != MachineRole.OUTSIDE) {
            return Verdict.refused("The qnetd host must be outside the cluster that uses the quorum device");
        }
        Optional<Element> place = onto.filter(Machine.class::isInstance).or(() -> onto.flatMap(draft::placeOf));
        String name = fresh.wanted("qnetd1");
        QuorumDevice device = quorumDevice(fresh.id(QuorumDevice.class, name), name, place.map(Element::id),
                draft.facts().nodes().clusterNodes().size());
        Edit edit = Edit.of("Add quorum device " + name, design -> QuorumDevices.added(design, device));
        boolean adjusts = !edit.apply(draft.design()).topology().cluster().equals(draft.design().topology().cluster());
        return Verdict.of(new Offer(name + " becomes the quorum device, with " + device.algorithm().orElseThrow()
                + (adjusts ? "; quorum options and watchdog timeouts are adjusted to it" : ""), edit, List.of(device.id()))
                .assuming(List.of(Assumed.quorumHost(name))));
    }

    static QuorumDevice quorumDevice(ElementId id, String name, Optional<ElementId> place, long clusterNodes) {
        String algorithm = clusterNodes % 2 == 0 ? "ffsplit" : "lms";
        return new QuorumDevice(id, name, place, "net", algorithm.equals("ffsplit") ? Map.of("votes", "1") : Map.of(),
                new TreeMap<>(Map.of("algorithm", algorithm, "host", name)), Map.of());
    }

    Verdict note() {
        String name = fresh.next(names(Note.class), "note1");
        return Verdict.of(Offer.adding("Add note", "A note that does not affect the cluster",
                List.of(new Note(fresh.id(Note.class, name), name, ""))));
    }

    private <E extends Element> Stream<String> names(Class<E> kind) {
        return draft.all(kind).map(Element::name);
    }

    private static String in(Optional<Element> place) {
        return place.map(each -> " in " + each.name()).orElse("");
    }
}
