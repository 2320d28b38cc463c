package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Facts;
import org.quorate.app.view.canvas.gesture.RandomSteps;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.drop.Linking;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.plan.FenceAll;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.template.Templates;

/// Draws a design without errors: a template, and then random edits of the window. An edit is undone if its errors cannot be fixed.
final class RandomMeeting {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final List<String> TEMPLATES = List.of("two-node-qdevice", "three-node-remotes-guests", "two-node-qdevice");
    private static final List<Nv> ATTRIBUTES = List.of(Nv.of("room", "east"), Nv.of("owner", "Tom & Ann's"), Nv.of("offset", "-1"));
    private static final List<PaletteItem> USUAL = List.of(PaletteItem.REMOTE_NODE, PaletteItem.GUEST_NODE, PaletteItem.FENCING_LEVEL,
            PaletteItem.NODE_ATTRIBUTES, PaletteItem.LOCATION);
    private static final int EDITS = 25;
    private static final int MOST_FIXES = 4;

    private final Random random;
    private Design design;

    private RandomMeeting(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        design = Templates.named(any(TEMPLATES)).orElseThrow().create(Map.of());
    }

    static Design of(long seed) {
        RandomMeeting meeting = new RandomMeeting(seed);
        for (int count = 0; count < EDITS; count++) {
            meeting.fixed(meeting.edited()).ifPresent(sound -> meeting.design = sound);
        }
        return meeting.design;
    }

    private Design edited() {
        return switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> dropped(any(USUAL));
            case 4, 5 -> dropped(any(List.of(PaletteItem.values())));
            case 6, 7 -> taken(Linking.of(design, Facts.of(design.topology()), anyOf(Resource.class).id(), anyOf(Resource.class).id()));
            case 8 -> withAttribute();
            default -> RandomSteps.from(design, random.nextLong(), 1).getFirst().design();
        };
    }

    /// Drops an item on the first of some objects that takes it, and then assigns addresses and fencing as the window proposes.
    private Design dropped(PaletteItem item) {
        List<Element> all = design.topology().elements().stream().toList();
        Facts facts = Facts.of(design.topology());
        Design dropped = design;
        for (int attempt = 0; attempt < all.size() && dropped.equals(design); attempt++) {
            dropped = taken(PaletteDrop.of(design, facts, item, Optional.of(any(all).id())));
        }
        if (item != PaletteItem.REMOTE_NODE && item != PaletteItem.GUEST_NODE && item != PaletteItem.CLUSTER_NODE) {
            return dropped;
        }
        Numbering numbering = new Numbering(dropped, Facts.of(dropped.topology()));
        // A row of BMCs can start with a host name, which the dialog does not accept.
        List<String> firsts = numbering.rows().stream().map(row -> row.first().endsWith("-bmc") ? "10.0.9.150" : row.first()).toList();
        Design numbered = committed(numbering.sparingEdit(firsts), dropped);
        FenceAll fencing = new FenceAll(numbered, Facts.of(numbered.topology()));
        return committed(fencing.offer(new FenceAll.Access("{name}-bmc", "admin", "bmc")).edit(), numbered);
    }

    /// Types a node attribute, as in the inspector.
    private Design withAttribute() {
        List<NvSet> sets = List.of(NvSet.of(any(ATTRIBUTES)));
        List<Element> changed = new ArrayList<>(List.of(anyOf(ClusterNode.class).withAttributes(sets)));
        design.topology().all(RemoteNodeEntry.class).forEach(entry -> changed.add(entry.withAttributes(sets)));
        return committed(Edit.put("Set attributes", changed), design);
    }

    private Design taken(Verdict verdict) {
        List<Offer> offers = verdict.choices();
        return offers.isEmpty() ? design : committed(any(offers).edit(), design);
    }

    private Optional<Design> fixed(Design edited) {
        Design present = edited;
        for (int count = 0; count <= MOST_FIXES; count++) {
            List<Finding> errors = CHECKER.check(present).findings().stream().filter(each -> each.severity() == Severity.ERROR).toList();
            if (errors.isEmpty()) {
                return Optional.of(present);
            }
            if (errors.getFirst().fixes().isEmpty()) {
                break;
            }
            present = committed(any(errors.getFirst().fixes()).edit(), present);
        }
        return Optional.empty();
    }

    private static Design committed(Edit edit, Design before) {
        return Consequences.added(edit, before, _ -> true, UnaryOperator.identity()).apply(before);
    }

    private <E extends Element> E anyOf(Class<E> type) {
        return any(design.topology().all(type).toList());
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
