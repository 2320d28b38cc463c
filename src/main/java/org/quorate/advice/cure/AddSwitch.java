package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.cabling.NewRing;
import org.quorate.compose.cabling.SwitchPair;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;

/// Adds a second switch beside one that has failed, with bonds across both or with a second Corosync link.
final class AddSwitch implements StandardDesign {

    /// @param edit adds the switch with its power and site link, but without cables
    private record SecondSwitch(Switch device, Edit edit) {

        static SecondSwitch of(SwitchLoss loss, List<ElementId> networks, Optional<ElementId> place) {
            Switch device = SwitchPair.copy(loss.trouble().design(), loss.failed(), networks, place);
            EditSequence edits = new EditSequence(loss.trouble());
            edits.apply(Edit.of("", design -> SwitchPair.withSwitch(design, device)));
            edits.addSpare(device, loss.failed());
            return new SecondSwitch(device, edits.edit(""));
        }

        Edit cabled(String label, UnaryOperator<Design> cabling) {
            return Edit.of(label, design -> cabling.apply(edit.apply(design))).assuming(edit.assumed());
        }
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        return SwitchLoss.in(trouble).flatMap(loss -> candidates(loss).stream()).toList();
    }

    private static List<Candidate> candidates(SwitchLoss loss) {
        Trouble trouble = loss.trouble();
        Places places = new Places(trouble);
        Optional<ElementId> place = place(loss.failed(), places);
        if (!places.isSameSite(place, loss.failed().place())) {
            return inOtherSite(loss, place).stream().toList();
        }
        List<Candidate> candidates = new ArrayList<>();
        if (hasOnlyLinkToItself(loss)) {
            NewRing.of(trouble.design(), trouble.facts()).ifPresent(ring -> candidates.add(withSecondLink(loss, place, ring)));
        }
        List<ElementId> carried = Stream.concat(loss.bonded().stream(), loss.spareRing().stream()).toList();
        SecondSwitch second = SecondSwitch.of(loss, carried, place);
        String label = "Add a second switch for %s%s".formatted(loss.names(carried), places.in(place));
        candidates.add(candidate(loss, second.cabled(label, design -> cabled(loss, second, loss.bonded(), design))));
        return candidates;
    }

    /// Prefers another rack of the same site, so that the two switches do not fail with one rack.
    private static Optional<ElementId> place(Switch failed, Places places) {
        List<ElementId> others = places.otherPlaces(failed);
        Optional<ElementId> near = others.stream().filter(other -> places.isSameSite(Optional.of(other), failed.place())).findFirst();
        return failed.place().map(own -> near.orElse(places.trouble().outage().works(own) || others.isEmpty() ? own
                : others.getFirst()));
    }

    /// Whether Corosync has one link, on a network of its own that only the failed switch carries. Without a network for the clients,
    /// they use that of Corosync, and a second link would hide from the cluster that they are cut off.
    private static boolean hasOnlyLinkToItself(SwitchLoss loss) {
        Facts facts = loss.trouble().facts();
        if (Links.of(facts).count() != 1 || !Links.of(facts).isKnet() || loss.rings().size() != 1) {
            return false;
        }
        ElementId ring = loss.rings().getFirst();
        boolean hasClientNetwork =
                facts.topology().all(Network.class).anyMatch(each -> each.purpose() == Network.Purpose.SERVICE && !each.id().equals(ring));
        return hasClientNetwork && facts.nodes().clusterNodes().stream().allMatch(node -> facts.topology().find(node.machine(), Host.class)
                .filter(host -> Ports.on(host, ring).stream().map(Port::through).toList().equals(List.of(Optional.of(loss.failed().id()))))
                .isPresent());
    }

    private static Candidate withSecondLink(SwitchLoss loss, Optional<ElementId> place, NewRing ring) {
        List<ElementId> bonded = loss.all().stream().filter(loss.shared()::contains).toList();
        SecondSwitch second = SecondSwitch.of(loss, Stream.concat(Stream.of(ring.network().id()), bonded.stream()).toList(), place);
        String label = "Add a second switch for Corosync link %d%s%s".formatted(ring.link(),
                bonded.isEmpty() ? "" : ", " + loss.names(bonded), new Places(loss.trouble()).in(place));
        Edit cabling =
                second.cabled(label, design -> ring.cabled(cabled(loss, second, bonded, design), Optional.of(second.device().id())));
        return candidate(loss, NewLink.over(ring, cabling));
    }

    private static Design cabled(SwitchLoss loss, SecondSwitch second, List<ElementId> bonded, Design design) {
        ElementId id = second.device().id();
        return new SwitchPair(loss.failed().id(), id).withSeparatePdus(loss.sharedWith(id, bonded, design));
    }

    /// The devices of that site use a switch there instead of the failed one. Empty: the site has no such device.
    private static Optional<Candidate> inOtherSite(SwitchLoss loss, Optional<ElementId> place) {
        Trouble trouble = loss.trouble();
        Places places = new Places(trouble);
        Optional<ElementId> site = places.site(place);
        List<Port> cables = new ArrayList<>();
        Predicate<Element> isLocal = device -> places.site(Optional.of(device.id())).equals(site);
        trouble.facts().topology().all(PhysicalElement.class).filter(isLocal).forEach(device -> cables.addAll(Ports.all(device)));
        List<ElementId> networks = cables.stream().filter(port -> port.through().equals(Optional.of(loss.failed().id()))).map(Port::network)
                .distinct().toList();
        if (Collections.disjoint(networks, loss.all())) {
            return Optional.empty();
        }
        Optional<Switch> present = trouble.topology().all(Switch.class).filter(isLocal)
                .filter(each -> trouble.outage().works(each.id()) && networks.stream().allMatch(each::carries)).findFirst();
        if (present.isPresent()) {
            SwitchPair withPresent = new SwitchPair(loss.failed().id(), present.get().id());
            String label = "Move the cables%s from %s to %s".formatted(places.in(site), loss.failed().name(), present.get().name());
            return Optional.of(Candidate.of(label, Optional.of(loss.failed().id()), Effort.RECABLING,
                    design -> withPresent.moved(design, networks, isLocal)));
        }
        SecondSwitch second = SecondSwitch.of(loss, networks, place);
        SwitchPair pair = new SwitchPair(loss.failed().id(), second.device().id());
        Edit edit = second.cabled("Add a second switch for %s%s".formatted(loss.names(networks), places.in(place)),
                design -> pair.moved(design, networks, isLocal));
        return Optional.of(candidate(loss, edit));
    }

    private static Candidate candidate(SwitchLoss loss, Edit edit) {
        return new Candidate(edit, Optional.of(loss.failed().id()), Effort.EQUIPMENT);
    }
}
