package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Repetition;
import org.quorate.compose.Verdict;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// What it means to drop something from the palette onto an element.
public final class PaletteDrop {

    private PaletteDrop() {
    }

    /// @param facts of the design
    /// @param onto  the element under the pointer; empty: the empty canvas
    public static Verdict of(Design design, Facts facts, PaletteItem item, Optional<ElementId> onto) {
        return of(new Draft(design, facts), item, onto);
    }

    public static Verdict of(Draft draft, PaletteItem item, Optional<ElementId> onto) {
        return FirstDistribution.added(draft, alone(draft, item, onto.flatMap(draft.topology()::find)));
    }

    private static Verdict alone(Draft draft, PaletteItem item, Optional<Element> element) {
        return switch (item) {
            case SITE -> new NewPlace(draft).site(element);
            case RACK -> new NewPlace(draft).rack(element);
            case PDU -> new NewPlace(draft).power(element);
            case SWITCH -> new NewSwitch(draft).on(element);
            case SITE_LINK -> new NewPlace(draft).siteLink(element);
            case NETWORK -> new NewPlace(draft).network(element);
            case STORAGE -> new NewPlace(draft).storage(element);
            case QUORUM_DEVICE -> new NewPlace(draft).quorumDevice(element);
            case NOTE -> new NewPlace(draft).note();
            case CLUSTER_NODE -> new NewMachine(draft).clusterNode(element);
            case REMOTE_NODE -> new NewMachine(draft).remoteNode(element);
            case HOST -> new NewMachine(draft).host(element);
            case GUEST_NODE -> new NewVirtualMachine(draft).guestNode(element);
            case MANAGED_VM -> new NewVirtualMachine(draft).managedVm(element);
            case VIRTUAL_MACHINE -> new NewVirtualMachine(draft).other(element);
            case WEB_SERVER, DATABASE, FLOATING_IP, SERVICE -> new NewService(draft).on(element);
            case FENCE_DEVICE -> new NewFenceDevice(draft).on(element);
            case LOCATION -> new NewNodeSetting(draft).location(element);
            case FENCING_LEVEL -> new NewNodeSetting(draft).level(element);
            case NODE_ATTRIBUTES -> new NewNodeSetting(draft).attributes(element);
            case BUNDLE -> new NewBundle(draft).on(element);
            case TEMPLATE -> new NewConfiguration(draft).template(element);
            case TAG -> new NewConfiguration(draft).tag(element);
            case TICKET -> new NewConfiguration(draft).ticket(element);
            case ACL_ROLE -> new NewConfiguration(draft).role();
            case ACL_USER -> new NewConfiguration(draft).user();
            case ACL_GROUP -> new NewConfiguration(draft).group();
            case ALERT -> new NewConfiguration(draft).alert();
        };
    }

    /// New shared storage for selected VMs and file systems; empty if anything else is selected.
    public static Optional<Offer> storageFor(Draft draft, Collection<ElementId> users) {
        return new NewPlace(draft).storageFor(users.stream().flatMap(id -> draft.topology().find(id).stream()).toList());
    }

    /// The same several times, each time the best that is offered, as one edit.
    ///
    /// @param count at least one
    public static Verdict several(Draft draft, PaletteItem item, Optional<ElementId> onto, int count) {
        return each(draft, item, Collections.nCopies(count, onto));
    }

    /// The same for a number that the user still has to enter.
    public static Repetition repetition(Draft draft, PaletteItem item, Optional<ElementId> onto) {
        return new Repetition(item.title(), count -> several(draft, item, onto, count));
    }

    /// One onto each of several elements, each time the best that is offered, as one edit.
    ///
    /// @param ontos at least one
    public static Verdict each(Draft draft, PaletteItem item, List<Optional<ElementId>> ontos) {
        List<Offer> offers = new ArrayList<>();
        Design present = draft.design();
        for (Optional<ElementId> onto : ontos) {
            Verdict verdict = of(offers.isEmpty() ? draft : draft.next(present), item, onto);
            if (verdict.choices().isEmpty()) {
                return verdict;
            }
            offers.add(verdict.choices().getFirst());
            present = offers.getLast().edit().apply(present);
        }
        String noun = item.isService() ? "service" : item.title();
        boolean startsWithAcronym = Character.isUpperCase(noun.charAt(1));
        String what = ontos.size() + " × " + (startsWithAcronym ? noun : noun.substring(0, 1).toLowerCase(Locale.ROOT) + noun.substring(1));
        return Verdict.of(Offer.together("Add " + what, what, offers));
    }
}
