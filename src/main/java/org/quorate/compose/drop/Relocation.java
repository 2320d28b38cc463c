package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.CloudZones;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.compose.cabling.CableChanges;
import org.quorate.compose.cabling.Wiring;
import org.quorate.compose.services.Location;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Group;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.Placement;
import org.quorate.text.Sentence;

/// What it means to drop an element of the design onto another one.
///
/// What stands somewhere is put there. What the cluster places states a preference (on a cluster node) or is confined (on
/// a guest or remote node, where a mere preference would let it start on a hypervisor as well); the other is offered too.
/// [ColocationsOnMove] sees to its colocations.
public final class Relocation {

    private final Draft draft;
    /// the outermost resources that are dropped together
    private final Set<String> moving;

    private Relocation(Draft draft, Collection<ElementId> moved) {
        this.draft = draft;
        moving = moved.stream().flatMap(id -> draft.topology().find(id).flatMap(draft::placedWith).stream()).map(Resource::name).collect(Collectors.toSet());
    }

    /// @param facts of the design
    /// @param moved the elements that are moved together
    /// @param onto  the element under the pointer; empty: the empty canvas
    public static Verdict of(Design design, Facts facts, Collection<ElementId> moved, Optional<ElementId> onto) {
        Relocation relocation = new Relocation(new Draft(design, facts), moved);
        Optional<Element> target = onto.flatMap(design.topology()::find);
        if (moved.size() > 1 && target.filter(Network.class::isInstance).isPresent()) {
            return Verdict.refused("Drop a single switch here to take over the cables");
        }
        List<Verdict> verdicts = moved.stream().flatMap(id -> design.topology().find(id).stream())
                .map(element -> relocation.of(element, target)).toList();
        return verdicts.isEmpty() ? Verdict.refused("Select an object to move") : Verdict.all("Move " + verdicts.size() + " objects", verdicts);
    }

    /// Those among some elements that stand where they are put, and not in another one of them. The cluster places the others, or they
    /// stand in nothing.
    public static List<ElementId> standing(Design design, Facts facts, List<ElementId> ids) {
        Relocation relocation = new Relocation(new Draft(design, facts), List.of());
        Set<ElementId> all = Set.copyOf(ids);
        return ids.stream().filter(id -> relocation.home(id).filter(home -> Stream
                .iterate(home, Optional::isPresent, around -> around.flatMap(relocation::home).flatMap(Function.identity()))
                .limit(design.topology().elements().size()).flatMap(Optional::stream).noneMatch(all::contains)).isPresent()).toList();
    }

    /// What an element stands in, if anything; empty for one that is not put anywhere.
    private Optional<Optional<ElementId>> home(ElementId id) {
        return draft.topology().find(id).flatMap(element -> switch (element) {
            case VirtualMachine vm when draft.role(vm).isManaged() -> Optional.empty();
            case Rack _, PowerFeed _, Pdu _, Equipment _, QuorumDevice _, VirtualMachine _ -> Optional.of(PlaceTree.place(element));
            default -> Optional.empty();
        });
    }

    private Verdict of(Element moved, Optional<Element> onto) {
        return switch (moved) {
            case Site site -> onto.isEmpty() ? stays(site) : cannotStand(site, onto.get());
            case Rack rack -> intoSite(rack, rack::withSite, onto);
            case PowerFeed feed -> intoSite(feed, feed::withSite, onto);
            case Pdu pdu -> onto.flatMap(draft::placeOf).filter(Rack.class::isInstance).isPresent()
                    ? placed(pdu, pdu::withRack, onto.flatMap(draft::placeOf))
                    : Verdict.refused("A PDU must be in a rack");
            case Switch device when onto.orElse(null) instanceof Network network && CableChanges.hasNoSwitch(draft, network) ->
                    new Wiring(draft, List.of()).carry(device, network);
            case Equipment equipment -> intoPlace(equipment, equipment::withPlace, onto);
            case QuorumDevice device -> quorumDevice(device, onto);
            case VirtualMachine vm when !draft.role(vm).isManaged() -> ontoHost(vm, onto);
            case Primitive device when draft.topology().isFenceDevice(device) -> onto.filter(Machine.class::isInstance)
                    .map(machine -> Linking.of(draft, device, machine)).orElseGet(() -> stays(device));
            case Network _, Note _ -> stays(moved);
            default -> draft.placedWith(moved).map(resource -> place(moved, resource, onto)).orElseGet(() -> stays(moved));
        };
    }

    private Verdict intoSite(Element moved, Function<Optional<ElementId>, Element> into, Optional<Element> onto) {
        return onto.isEmpty() || onto.get() instanceof Site ? placed(moved, into, onto) : cannotStand(moved, onto.get());
    }

    private Verdict intoPlace(Element moved, Function<Optional<ElementId>, Element> into, Optional<Element> onto) {
        Optional<Element> place = onto.flatMap(draft::placeOf);
        return onto.isPresent() && place.isEmpty() ? cannotStand(moved, onto.get()) : placed(moved, into, place);
    }

    private Verdict quorumDevice(QuorumDevice device, Optional<Element> onto) {
        if (onto.isPresent() && onto.get() instanceof Machine machine) {
            return draft.role(machine) == MachineRole.OUTSIDE ? placed(device, device::withPlace, onto)
                    : Verdict.refused("The qnetd host must be outside the cluster that uses the quorum device");
        }
        return intoPlace(device, device::withPlace, onto);
    }

    private Verdict ontoHost(VirtualMachine vm, Optional<Element> onto) {
        if (onto.orElse(null) instanceof Site zone && CloudZones.acceptsVms(draft.facts(), zone.id())) {
            return Verdict.of(Offer.changing("Move " + vm.name() + " to " + zone.name(), vm.name() + " runs in cloud zone " + zone.name(),
                    vm.withHost(Optional.empty()).withZone(Optional.of(zone.id()))));
        }
        return onto.filter(Host.class::isInstance).map(host -> Verdict.of(Offer.changing("Move " + vm.name() + " to " + host.name(),
                        vm.name() + " runs on " + host.name(), vm.withHost(Optional.of(host.id())).withZone(Optional.empty()))))
                .orElseGet(() -> Verdict.refused("A virtual machine must run on a host"));
    }

    private static Verdict placed(Element moved, Function<Optional<ElementId>, Element> into, Optional<Element> place) {
        String where = place.map(each -> "moves to " + each.name()).orElse("is no longer in a rack or site");
        return Verdict.of(Offer.changing("Move " + moved.name() + place.map(each -> " to " + each.name()).orElse(""), moved.name() + " " + where,
                into.apply(place.map(Element::id))));
    }

    private Verdict place(Element moved, Resource resource, Optional<Element> onto) {
        if (onto.isEmpty()) {
            return Verdict.refused("The cluster chooses where " + moved.name() + " runs. Drop it on a node to set a preference");
        }
        if (onto.get() instanceof Group group && moved instanceof Primitive primitive) {
            return ontoGroup(primitive, resource, group);
        }
        if (onto.get() instanceof Primitive other && moving.size() == 1 && draft.nodeOf(moved).isEmpty() && !(moved instanceof VirtualMachine)
                && draft.nodeOf(other).isEmpty() && draft.placedWith(other).equals(Optional.of(other)) && runsOn(other).isPresent()) {
            return ontoService(moved, resource, other, runsOn(other).orElseThrow());
        }
        Optional<Node> node = draft.nodeOf(onto.get());
        return node.map(each -> onNode(moved, resource, each)).orElseGet(() -> Verdict.refused(
                Sentence.capitalised(Words.a(draft, moved)) + " must run on a node, not in " + Words.a(draft, onto.get())));
    }

    private Optional<Node> runsOn(Resource resource) {
        Placement placement = Placement.onceFenced(draft.facts());
        return draft.facts().resources().primitives(resource).findFirst().flatMap(first -> placement.node(first.name())).flatMap(draft.facts().nodes()::find);
    }

    private ColocationsOnMove company(Element moved, Resource resource) {
        return new ColocationsOnMove(draft, resource, moved.id(), moving);
    }

    /// A service fills most of its node, so the node may be meant as well.
    private Verdict ontoService(Element moved, Resource resource, Primitive other, Node node) {
        if (draft.facts().colocations().followed(resource).contains(other) || draft.facts().colocations().followed(other).contains(resource)) {
            return Verdict.refused(moved.name() + " and " + other.name() + " are already placed together");
        }
        ColocationsOnMove company = company(moved, resource);
        Verdict there = onNode(moved, resource, node);
        List<Offer> offers = new ArrayList<>(there.choices());
        boolean first = company.follows() || offers.isEmpty() || runsOn(resource).equals(Optional.of(node));
        company.with(other, node).ifPresent(with -> offers.add(first ? 0 : 1, with));
        return offers.isEmpty() ? there : new Verdict.Offers(offers);
    }

    private Verdict ontoGroup(Primitive moved, Resource resource, Group group) {
        Verdict joining = intoGroup(moved, group);
        ColocationsOnMove company = company(moved, resource);
        Optional<Node> node = runsOn(group).filter(_ -> company.follows() && moving.size() == 1 && resource.equals(moved));
        return node.isEmpty() || joining.choices().isEmpty() ? joining : new Verdict.Offers(Stream.concat(company.with(group, node.get()).stream(),
                joining.choices().stream().map(offer -> company.freed(offer, node.get()))).toList());
    }

    private Verdict onNode(Element moved, Resource resource, Node node) {
        if (isBarred(resource, node)) {
            return Verdict.refused("Pacemaker never runs a guest node's VM on a " + node.kind().term());
        }
        Optional<LocationConstraint> ban = new Location(draft, resource.name(), draft.fresh()).ruledOut(node);
        if (ban.isPresent()) {
            return Verdict.refused(ban.get().name() + " bans " + moved.name() + " from every " + node.kind().term());
        }
        String shown = resource.name().equals(moved.name()) || moved instanceof VirtualMachine ? moved.name() : resource.name() + " with " + moved.name();
        return company(moved, resource).onNode(node, (placed, fresh) -> isBarred(placed, node) ? List.of()
                : new Location(draft, placed.name(), fresh).on(shown, node, moved.id()));
    }

    private boolean isBarred(Resource resource, Node node) {
        return !node.isClusterNode() && draft.facts().resources().primitives(resource).anyMatch(primitive -> primitive.guestNode().isPresent());
    }

    private Verdict intoGroup(Primitive member, Group group) {
        if (group.members().contains(member.name())) {
            return stays(member);
        }
        if (draft.facts().resources().parent(member.name()).isPresent()) {
            return Verdict.refused(member.name() + " is already in " + draft.facts().resources().parent(member.name()).get().name());
        }
        if (draft.placedWith(member).isEmpty()) {
            return Verdict.refused(Sentence.capitalised(Words.a(draft, member)) + " cannot be a member of a group");
        }
        List<String> members = new ArrayList<>(group.members());
        members.add(member.name());
        Offer joins = new Offer(member.name() + " becomes the last member of " + group.name(),
                Edit.put("Add " + member.name() + " to " + group.name(), group.withMembers(members)), List.of(member.id()));
        List<ElementId> keeping = new Location(draft, member.name(), draft.fresh()).keeping();
        return Verdict.of(keeping.isEmpty() || runsOn(group).filter(node -> !node.isClusterNode()).isEmpty() ? joins
                : joins.and("is no longer restricted to cluster nodes", Edit.remove("", keeping)));
    }

    /// a new position and nothing else
    private static Verdict stays(Element moved) {
        return Verdict.of(new Offer(moved.name() + " moves in the diagram only", Edit.of("Move " + moved.name(), design -> design), List.of(moved.id())));
    }

    private Verdict cannotStand(Element moved, Element onto) {
        return Verdict.refused(Sentence.capitalised(Words.a(draft, moved)) + " cannot be placed in " + Words.a(draft, onto));
    }
}
