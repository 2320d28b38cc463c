package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Numbers;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Puts an end of a link that is there onto another element, or takes a link away. All else that the link says stays as it is.
public final class Relinking {

    private final Draft draft;

    private Relinking(Draft draft) {
        this.draft = draft;
    }

    /// Of an element that is a link: a constraint, a fencing level, a connection between sites.
    ///
    /// @param facts of the design
    /// @param from  the element at the end that is moved
    public static Verdict end(Design design, Facts facts, ElementId link, ElementId from, ElementId to) {
        Draft draft = new Draft(design, facts);
        Optional<Element> element = design.topology().find(link);
        Optional<Element> old = design.topology().find(from);
        Optional<Element> next = design.topology().find(to);
        return element.isEmpty() || old.isEmpty() || next.isEmpty() ? Verdict.refused("A line must connect two objects")
                : new Relinking(draft).put(element.get(), old.get(), next.get());
    }

    private Verdict put(Element link, Element from, Element to) {
        return switch (link) {
            case FencingLevel level -> level(level, from, to);
            case LocationConstraint location when location.place() instanceof LocationConstraint.OnNode(String node, var score)
                    && draft.nodeOf(from).map(Node::name).equals(Optional.of(node)) -> draft.nodeOf(to)
                            .map(next -> changed(location.withPlace(new LocationConstraint.OnNode(next.name(), score)), next.name()))
                            .orElseGet(() -> Verdict.refused(to.name() + " is " + Words.a(draft, to) + ", not a node"));
            case Constraint constraint -> resource(constraint, from, to);
            case SiteLink sites when !to.equals(from) && List.of(sites.from(), sites.to()).contains(to.id()) ->
                    Verdict.refused("A site link must connect two different sites");
            case SiteLink sites when to instanceof Site ->
                    changed(new SiteLink(sites.id(), sites.name(), sites.from().equals(from.id()) ? to.id() : sites.from(),
                            sites.to().equals(from.id()) ? to.id() : sites.to(), sites.roundTrip(), sites.networks()), to.name());
            default -> Verdict.refused("This end of the line cannot be connected to " + Words.a(draft, to));
        };
    }

    private static Verdict changed(Element link, String to) {
        return Verdict.of(Offer.changing("Connect " + link.name() + " to " + to, link.name() + " connects to " + to, link));
    }

    private Verdict resource(Constraint constraint, Element from, Element to) {
        Optional<Resource> next = draft.placedWith(to);
        if (next.isEmpty()) {
            return Verdict.refused(to.name() + " is " + Words.a(draft, to) + ", but the constraint needs a resource");
        }
        Set<String> old =
                Stream.concat(Stream.of(from.name()), draft.placedWith(from).map(Resource::name).stream()).collect(Collectors.toSet());
        Constraint moved = constraint.speakingOf(name -> old.contains(name) ? next.get().name() : name);
        return moved.equals(constraint) ? Verdict.refused(constraint.name() + " does not refer to " + from.name() + " directly")
                : changed(moved, next.get().name());
    }

    private Verdict level(FencingLevel level, Element from, Element to) {
        if (level.devices().contains(from.name())) {
            boolean device = draft.facts().fencing().device(to.name()).isPresent();
            if (!device || level.devices().contains(to.name())) {
                return Verdict.refused(device ? to.name() + " is already in this fencing level"
                        : to.name() + " is " + Words.a(draft, to) + ", not a fence device");
            }
            UnaryOperator<String> swap = name -> name.equals(from.name()) ? to.name() : name;
            return changed(level.withDevices(level.devices().stream().map(swap).toList()), to.name());
        }
        Optional<Node> node = draft.nodeOf(to).filter(present -> present.kind() != Node.Kind.GUEST);
        return node
                .map(next -> changed(level.withTarget(new FencingLevel.NodeTarget(next.name())).withIndex(free(next, level)), next.name()))
                .orElseGet(() -> Verdict.refused(to.name() + " is not a cluster node or remote node, so it cannot be a fencing target"));
    }

    /// Its own number, or the first one after it that the node does not have.
    private String free(Node node, FencingLevel level) {
        Set<String> taken = draft.all(FencingLevel.class).filter(other -> other.target().equals(new FencingLevel.NodeTarget(node.name())))
                .map(FencingLevel::index).collect(Collectors.toCollection(TreeSet::new));
        int index = Numbers.integer(level.index()).orElse(1);
        while (taken.contains(Integer.toString(index))) {
            index++;
        }
        return Integer.toString(index);
    }

    /// Plugs a power supply in elsewhere.
    ///
    /// @param number from 0
    public static Verdict supply(Design design, ElementId host, int number, ElementId to) {
        return design.topology().find(to).filter(source -> source instanceof Pdu || source instanceof PowerFeed)
                .map(source -> Verdict.of(new Offer("power supply " + (number + 1) + " is connected to " + source.name(),
                        supply("Connect power supply " + (number + 1) + " to " + source.name(), host, number, Optional.of(to)),
                        List.of(host))))
                .orElseGet(() -> Verdict.refused("Connect a power supply to a PDU or a power feed"));
    }

    /// A power supply that draws from nowhere known any more.
    ///
    /// @param number from 0
    public static Edit unplugged(ElementId host, int number) {
        return supply("Disconnect power supply " + (number + 1), host, number, Optional.empty());
    }

    private static Edit supply(String label, ElementId host, int number, Optional<ElementId> source) {
        return Edit.of(label, design -> Changes.element(design, host, Host.class, machine -> {
            List<PowerSupply> supplies = new ArrayList<>(machine.supplies());
            supplies.set(number, new PowerSupply(source, Optional.empty()));
            return machine.withSupplies(supplies);
        }));
    }
}
