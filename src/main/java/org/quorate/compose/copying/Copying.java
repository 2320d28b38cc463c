package org.quorate.compose.copying;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceLogin;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.compose.Addresses;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Repetition;
import org.quorate.compose.Verdict;
import org.quorate.compose.naming.CopyNames;
import org.quorate.compose.naming.Naming;
import org.quorate.fencing.DeviceParameters;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Equipment;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Resolution;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.model.Template;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Removal;
import org.quorate.model.edit.Renaming;
import org.quorate.text.Count;

/// Copies of elements: with all that is inside of them and all constraints among them, under new names and ids, with the
/// addresses and numbers that come next where theirs are taken. References to what is not copied stay, but shared parts are copied too.
public final class Copying {

    /// distance of a copy from its original
    private static final double ASIDE = 20;

    private Copying() {
    }

    /// Copies elements within their design.
    ///
    /// @param spared has what is cut: no copy gets its names and addresses
    /// @return empty when nothing of it can be copied (a cluster has one quorum device)
    public static Optional<Offer> duplicate(Design design, Collection<ElementId> ids, Design spared) {
        return paste(design, clip(design, ids), spared, "Duplicate ");
    }

    /// The ways to create several copies: spread over racks or nodes, where that makes a difference, and beside the original.
    public static List<Repetition> repetitions(Design design, Collection<ElementId> ids, Design spared) {
        Repetition spread = new Repetition("Spread over the least used nodes or racks", count -> several(design, ids, count, spared, true));
        Repetition same = new Repetition("Same place as the original", count -> several(design, ids, count, spared, false));
        return new Spreading(design).canMove(clip(design, ids)) ? List.of(spread, same) : List.of(same);
    }

    private static Verdict several(Design design, Collection<ElementId> ids, int count, Design spared, boolean spread) {
        Design clip = clip(design, ids);
        Spreading spreading = new Spreading(design);
        List<Offer> offers = new ArrayList<>();
        Design present = design;
        for (int i = 0; i < count; i++) {
            Optional<Offer> offer = paste(present, clip, spared, "Duplicate ");
            if (offer.isEmpty()) {
                return Verdict.refused("The cluster can have only one such object");
            }
            Edit copy = offer.get().edit();
            Edit edit = spread ? copy.then(spreading.of(present, copy.apply(present))) : copy;
            offers.add(new Offer(offer.get().effect(), edit, offer.get().shows()));
            present = edit.apply(present);
        }
        return Verdict.of(Offer.together("Duplicate " + Count.of(count, "time"), count + Count.form(count, " copy", " copies"), offers));
    }

    /// What a copy of elements consists of: a design of these elements alone, and the feeds that they draw from.
    public static Design clip(Design design, Collection<ElementId> ids) {
        Closure closure = new Closure(design);
        Set<ElementId> all = closure.withWrappers(ids);
        all.addAll(drawnFrom(design, all.stream().flatMap(id -> design.topology().find(id).stream())));
        List<Element> elements = design.topology().elements().stream().filter(element -> all.contains(element.id()))
                .map(element -> closure.within(element, all)).toList();
        Map<ElementId, Spot> spots = new LinkedHashMap<>();
        all.forEach(id -> design.diagram().spot(id).ifPresent(spot -> spots.put(id, spot)));
        List<Element> complete = new Resolution(design.topology()).writtenOut(elements);
        return Design.EMPTY.withTopology(Design.EMPTY.topology().withElements(Elements.of(complete)))
                .withDiagram(Design.EMPTY.diagram().with(spots));
    }

    /// Puts the elements of a clip, which may come from another design, into a design.
    public static Optional<Offer> paste(Design design, Design clip) {
        return paste(design, clip, Design.EMPTY, "Paste a copy of ");
    }

    /// @param verb by which the history tells a paste from a duplicate
    private static Optional<Offer> paste(Design design, Design clip, Design spared, String verb) {
        Map<ElementId, ElementId> ids = there(design, clip);
        // A template that the design has is left out, but its primitives must still be known as connections.
        List<Primitive> withAgents = clip.topology().all(Primitive.class).map(clip.topology()::withInheritedAgent).toList();
        Design fitting = fitting(design, Edit.put("", withAgents).apply(clip));
        if (fitting.topology().elements().size() == 0) {
            return Optional.empty();
        }
        Fresh fresh = new Fresh(design, spared);
        fresh.reserveNumbers(fitting.topology());
        PreservedIds preserved = new PreservedIds(design.topology());
        fresh.reserve(preserved.taken());
        Map<String, String> names = new CopyNames(fitting, fresh).all();
        Design named = renamed(fitting, names);
        Design renamed = named.withTopology(preserved.freeIn(named.topology()));
        renamed.topology().elements().forEach(element -> ids.put(element.id(), fresh.id(element.getClass(), element.name())));
        Transcript.Result written = new Transcript(design.topology(), renamed.topology(), ids, names, fresh).write();
        List<Element> copies = Removal.withoutDangling(written.copies().stream()
                .map(copy -> withoutMissingContainer(copy, design, renamed)).toList(),
                id -> ids.containsValue(id) || design.topology().elements().contains(id));
        Map<ElementId, Spot> spots = new LinkedHashMap<>();
        List<ElementId> roots = roots(fitting);
        boolean isOneSite = roots.size() == 1 && fitting.topology().find(roots.getFirst(), Site.class).isPresent();
        fitting.diagram().spots().forEach((id, spot) -> Optional.ofNullable(ids.get(id)).ifPresent(copy -> spots.put(copy, roots.contains(id) ? aside(spot, isOneSite) : spot)));
        String label = verb + (roots.size() == 1 ? fitting.topology().find(roots.getFirst()).orElseThrow().name() : Count.of(roots.size(), "object"));
        Edit edit = Edit.put(label, copies).then(overriding(label, written.heirs()))
                .then(overriding(label, watching(design, copies, names)))
                .then(Edit.of(label, each -> each.withDiagram(each.diagram().with(spots)))).assuming(written.assumed());
        return Optional.of(new Offer(label, OuterConstraints.added(edit, design, ids), roots.stream().map(ids::get).toList()));
    }

    private static Element withoutMissingContainer(Element copy, Design design, Design copies) {
        Optional<String> missing = Renaming.container(copy)
                .filter(name -> Stream.of(design, copies).allMatch(each -> each.topology().named(Resource.class, name).isEmpty()));
        return missing.isPresent() ? Renaming.withContainer(copy, Optional.empty()) : copy;
    }

    /// What the design has itself, by its id in the clip.
    private static Map<ElementId, ElementId> there(Design design, Design clip) {
        Map<ElementId, ElementId> ids = feedsThere(design, clip);
        networksThere(design, clip).forEach(network -> ids.put(network, network));
        return ids;
    }

    private static Design fitting(Design design, Design clip) {
        Set<ElementId> there = there(design, clip).keySet();
        return clip.withTopology(clip.topology().withElements(clip.topology().elements().without(
                clip.topology().elements().stream().filter(element -> there.contains(element.id()) || isSpare(element, design, clip))
                        .map(Element::id).toList())));
    }

    /// The names that a paste replaces although others stay, each with the new one.
    public static Map<String, String> newNames(Design design, Design clip) {
        Map<String, String> names = new LinkedHashMap<>(new CopyNames(fitting(design, clip), new Fresh(design, Design.EMPTY)).all());
        boolean someStay = names.entrySet().removeIf(name -> name.getKey().equals(name.getValue()));
        return someStay ? names : Map.of();
    }

    /// The feeds that a paste takes for those of another design by their letter alone: `feed-a-n for feed-a`.
    public static List<String> guessedFeeds(Design design, Design clip) {
        return feedsThere(design, clip).entrySet().stream().filter(feed -> !feed.getKey().equals(feed.getValue()))
                .map(feed -> design.topology().find(feed.getValue()).orElseThrow().name() + " for " + clip.topology().find(feed.getKey()).orElseThrow().name()).toList();
    }

    /// The addresses that a paste replaces although a name stays. Where all names are new, nobody expects the old addresses.
    public static List<String> readdressed(Design design, Design clip) {
        Fresh fresh = new Fresh(design, Design.EMPTY);
        Set<String> taken = Addresses.used(design.topology());
        clip.topology().all(Host.class).forEach(host -> host.controller().flatMap(ManagementController::address).ifPresent(taken::remove));
        clip.topology().all(Pdu.class).forEach(pdu -> pdu.address().ifPresent(taken::remove));
        clip.topology().fenceDevices().forEach(device -> FenceDevice.addressOf(device).ifPresent(taken::remove));
        return clip.topology().elements().stream().map(Element::name).noneMatch(fresh::isFree) ? List.of()
                : Addresses.used(clip.topology()).stream().filter(taken::contains).sorted().toList();
    }

    /// What a paste leaves out of a clip and the design has not got itself.
    public static List<Element> leftOut(Design design, Design clip) {
        return clip.topology().elements().stream().filter(element -> element instanceof FencingLevel
                || element instanceof Primitive device && clip.topology().isFenceDevice(device)
                && !isWatchdog(clip.topology(), device)
                || element instanceof QuorumDevice && !design.topology().elements().contains(element.id()))
                .filter(element -> isSpare(element, design, clip)).toList();
    }

    private static Set<ElementId> drawnFrom(Design design, Stream<Element> consumers) {
        return consumers.flatMap(element -> switch (element) {
            case Pdu pdu -> pdu.feed().stream();
            case Equipment equipment -> equipment.supplies().stream().flatMap(supply -> supply.source().stream());
            default -> Stream.empty();
        }).filter(id -> design.topology().find(id, PowerFeed.class).isPresent()).collect(Collectors.toSet());
    }

    /// Feeds that are in a clip only because something draws from them.
    private static List<PowerFeed> alongside(Design clip) {
        Set<ElementId> drawn = drawnFrom(clip, clip.topology().elements().stream());
        return clip.topology().all(PowerFeed.class)
                .filter(feed -> drawn.contains(feed.id()) && feed.site().filter(clip.topology().elements()::contains).isEmpty()).toList();
    }

    /// Copies draw from the design's own feeds where it has the same one, or one with that letter.
    private static Map<ElementId, ElementId> feedsThere(Design design, Design clip) {
        Map<ElementId, ElementId> there = new LinkedHashMap<>();
        for (PowerFeed feed : alongside(clip)) {
            design.topology().find(feed.id(), PowerFeed.class)
                    .or(() -> design.topology().all(PowerFeed.class).filter(own -> own.letter().isPresent() && own.letter().equals(feed.letter())).findFirst())
                    .ifPresent(own -> there.put(feed.id(), own.id()));
        }
        return there;
    }

    /// Copies of nodes join the cluster, so they are on its networks and not on copies of these.
    private static Stream<ElementId> networksThere(Design design, Design clip) {
        return clip.topology().all(Network.class).map(Network::id)
                .filter(id -> design.topology().find(id, Network.class).isPresent() && clip.topology().all(Machine.class).findAny().isPresent());
    }

    /// A cluster has one quorum device and one device for its watchdogs; primitives go on with the template that they have, where it is there.
    /// A level is of no use without its device.
    private static boolean isSpare(Element element, Design design, Design clip) {
        return switch (element) {
            case QuorumDevice _ -> design.topology().quorumDevice().isPresent();
            case Primitive device when isWatchdog(clip.topology(), device) -> watchdogs(design).findAny().isPresent();
            case Primitive device when clip.topology().isFenceDevice(device) -> wouldFenceOriginal(device, design, clip);
            case FencingLevel level when clip.topology().fenceDevices()
                    .anyMatch(device -> level.devices().contains(device.name()) && wouldFenceOriginal(device, design, clip)) -> true;
            case FencingLevel level when level.devices().contains(Fencing.WATCHDOG) -> design.topology().cluster().sbd().isEmpty()
                    && Stream.of(design, clip).flatMap(Copying::watchdogs).findAny().isEmpty();
            case Template template -> clip.topology().all(Primitive.class).anyMatch(primitive -> primitive.template().equals(Optional.of(template.name())))
                    && design.topology().all(Template.class).anyMatch(other -> other.name().equals(template.name()));
            // it already applies to the copies, and a second one would double its score
            case Constraint constraint when design.topology().elements().contains(constraint.id()) -> !constraint.resources().isEmpty()
                    && constraint.resources().stream().allMatch(name -> isSpareTemplate(name, design, clip));
            default -> false;
        };
    }

    private static boolean isSpareTemplate(String name, Design design, Design clip) {
        return clip.topology().named(Template.class, name).filter(template -> isSpare(template, design, clip)).isPresent();
    }

    /// Whether the device of a copied node would keep the port, key or address of the original. The copy of a BMC or PDU device loses its
    /// address instead, provided that a finding then asks for it.
    private static boolean wouldFenceOriginal(Primitive device, Design design, Design clip) {
        if (isWatchdog(design.topology(), device) || !design.topology().elements().contains(device.id())) {
            return false;
        }
        FenceAgent agent = FenceAgent.of(device.agent().type());
        boolean asksForAddress = (agent == FenceAgent.CONTROLLER || agent == FenceAgent.OUTLET)
                && FenceLogin.lacking(DeviceParameters.withAddress(device, "")).contains(FenceLogin.ADDRESS);
        return !asksForAddress && new Closure(clip).isAttached(device);
    }

    /// Gives primitives the parameters and meta attributes of these resolved ones.
    private static Edit overriding(String label, List<Primitive> resolved) {
        return Edit.of(label, before -> {
            Design design = before;
            for (Primitive wanted : resolved) {
                design = Changes.element(design, wanted.id(), Primitive.class,
                        each -> each.withInstanceAttributes(wanted.instanceAttributes()).withMetaAttributes(wanted.metaAttributes()));
            }
            return design;
        });
    }

    /// The device for watchdogs lists the copies of the hosts that it lists: each has a watchdog of its own.
    /// Of nodes that come from another design, it lists those whose hosts have one.
    private static List<Primitive> watching(Design design, List<Element> copies, Map<String, String> names) {
        Set<String> made = copies.stream().map(Element::name).collect(Collectors.toSet());
        Set<ElementId> watched = copies.stream().filter(copy -> copy instanceof Host host && host.watchdog().isPresent()).map(Element::id).collect(Collectors.toSet());
        Set<String> known = design.topology().all(Host.class).map(Host::name).flatMap(name -> Optional.ofNullable(names.get(name)).stream()).collect(Collectors.toSet());
        List<String> foreign = copies.stream().filter(copy -> !known.contains(copy.name())
                && Naming.machineOfNode(design.topology(), copy).filter(watched::contains).isPresent())
                .map(Element::name).toList();
        return watchdogs(design).filter(FenceTargets::isClosed).flatMap(targets -> {
            Set<String> listed = new LinkedHashSet<>(targets.named());
            List<String> more = Stream.concat(listed.stream().flatMap(node -> Optional.ofNullable(names.get(node)).stream()).filter(made::contains),
                    foreign.stream()).toList();
            return listed.addAll(more) ? Stream.of(targets.set(listed)) : Stream.empty();
        }).toList();
    }

    private static Stream<FenceTargets> watchdogs(Design design) {
        Topology stored = design.topology();
        return stored.fenceDevices().filter(device -> isWatchdog(stored, device)).map(new Resolution(stored)::of).map(FenceTargets::of);
    }

    private static boolean isWatchdog(Topology topology, Primitive device) {
        return topology.isFenceDevice(device) && FenceAgent.of(topology.withInheritedAgent(device).agent().type()) == FenceAgent.WATCHDOG;
    }

    /// @param isOneSite a single site gets no position, so that the layout puts it beside the others
    private static Spot aside(Spot spot, boolean isOneSite) {
        return spot.withAt(spot.at().filter(_ -> !isOneSite).map(at -> new Point(at.x() + ASIDE, at.y() + ASIDE)));
    }

    /// those that are in no other one of the clip and belong to none
    private static List<ElementId> roots(Design clip) {
        Closure closure = new Closure(clip);
        Set<ElementId> inner = new HashSet<>(closure.guestServices(clip.topology().elements().ids()));
        clip.topology().elements().forEach(element -> closure.inside(element).forEach(inner::add));
        inner.addAll(closure.templates(clip.topology().elements().ids()));
        alongside(clip).forEach(feed -> inner.add(feed.id()));
        List<ElementId> roots = clip.topology().elements().stream().filter(element -> !closure.isAttached(element)).map(Element::id)
                .filter(id -> !inner.contains(id)).toList();
        return roots.isEmpty() ? List.copyOf(clip.topology().elements().ids()) : roots;
    }

    /// gives everything a name that is free, which everything in the clip follows
    private static Design renamed(Design clip, Map<String, String> names) {
        Design renamed = clip;
        for (Element element : clip.topology().elements()) {
            renamed = Edit.rename(element.id(), names.get(element.name())).apply(renamed);
        }
        for (Primitive primitive : clip.topology().all(Primitive.class).toList()) {
            if (primitive.guestNode().isPresent()) {
                renamed = Renaming.guestNode(primitive.id(), names.get(primitive.guestNode().get())).apply(renamed);
            }
        }
        return renamed;
    }
}
