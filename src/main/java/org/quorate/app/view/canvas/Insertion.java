package org.quorate.app.view.canvas;

import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.app.document.OwnStep;
import org.quorate.app.view.canvas.gesture.Chooser;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.compose.Offer;
import org.quorate.compose.Repetition;
import org.quorate.compose.Verdict;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.SharedService;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Site;

/// Something from the palette without a pointer: dropped onto the selected element or the nearest one around it that takes
/// it, otherwise onto the empty canvas. Several selected elements get one each.
final class Insertion {

    /// what several selected elements get one of each
    private static final Set<PaletteItem> REPEATED = EnumSet.of(PaletteItem.RACK, PaletteItem.PDU, PaletteItem.SWITCH, PaletteItem.CLUSTER_NODE,
            PaletteItem.REMOTE_NODE, PaletteItem.HOST, PaletteItem.GUEST_NODE, PaletteItem.MANAGED_VM, PaletteItem.VIRTUAL_MACHINE,
            PaletteItem.SERVICE, PaletteItem.FENCE_DEVICE, PaletteItem.FENCING_LEVEL, PaletteItem.NODE_ATTRIBUTES);

    /// what applies to the selected object even if that is not drawn
    private static final Set<PaletteItem> ABOUT_SELECTION = EnumSet.of(PaletteItem.LOCATION, PaletteItem.FENCING_LEVEL, PaletteItem.NODE_ATTRIBUTES);

    private final CanvasModel model;
    private final Chooser chooser;
    private final Optional<AgentName> agent;

    Insertion(CanvasModel model, Chooser chooser) {
        this(model, chooser, Optional.empty());
    }

    /// @param agent of a service
    Insertion(CanvasModel model, Chooser chooser, Optional<AgentName> agent) {
        this.model = model;
        this.chooser = chooser;
        this.agent = agent;
    }

    /// Asks beside the selection for the agent of a service.
    void askForAgent(PaletteItem item, Consumer<AgentName> then) {
        Rect at = onScreen(model.selection().ids());
        chooser.agent(item, at.right(), at.y(), then);
    }

    /// A service is tied to the selected one only by choice, or services that are inserted in a row would form a chain.
    ///
    /// @param accompanies whether it is of no use but beside another service, so that it is tied without a choice
    /// @param inserted    runs when the item is in the design, which can be after a choice
    void insert(PaletteItem item, boolean accompanies, Runnable inserted) {
        Picture picture = model.picture();
        List<Optional<ElementId>> each = REPEATED.contains(item) ? takers(picture, item) : List.of();
        if (each.size() > 1) {
            insertAtEach(item, each, inserted);
            return;
        }
        List<Offer> apart = offers(item, targets(picture, item));
        List<Offer> beside = offers(item, Stream.of(model.selection().primary()).filter(onto -> ties(picture, item, onto)));
        Map<String, Offer> byEffect = new LinkedHashMap<>();
        if (item == PaletteItem.STORAGE) {
            PaletteDrop.storageFor(model.draft(agent), model.selection().ids()).ifPresent(offer -> byEffect.put(offer.effect(), offer));
        }
        (accompanies ? Stream.of(beside, apart) : Stream.of(apart, beside)).flatMap(List::stream)
                .forEach(offer -> byEffect.putIfAbsent(offer.effect(), offer));
        if (item.asksFirst() && byEffect.size() > 1) {
            Rect at = onScreen(model.selection().ids());
            chooser.choose(List.copyOf(byEffect.values()), at.right(), at.y(), chosen -> {
                apply(chosen);
                inserted.run();
            });
        } else if (!byEffect.isEmpty()) {
            commit(List.copyOf(byEffect.values()));
            inserted.run();
        } else {
            model.session().refuse(PaletteDrop.of(model.draft(agent), item, Optional.empty()).sentence() + ".");
        }
    }

    /// Several nodes can also share one service. The user then chooses first.
    private void insertAtEach(PaletteItem item, List<Optional<ElementId>> targets, Runnable inserted) {
        List<Offer> separate = PaletteDrop.each(model.draft(agent), item, targets).choices();
        List<Offer> shared = item != PaletteItem.SERVICE ? List.of()
                : SharedService.on(model.draft(agent), targets.stream().flatMap(Optional::stream).toList());
        if (shared.isEmpty()) {
            commit(separate);
            inserted.run();
            return;
        }
        Stream<Offer> each = separate.stream().map(offer -> new Offer("A separate resource on each node", offer.edit(), offer.shows()));
        Rect at = onScreen(model.selection().ids());
        chooser.choose(Stream.concat(shared.stream(), each).toList(), at.right(), at.y(), chosen -> {
            apply(chosen);
            inserted.run();
        });
    }

    /// Of the first target that takes the item.
    private List<Offer> offers(PaletteItem item, Stream<Optional<ElementId>> targets) {
        return targets.map(onto -> PaletteDrop.of(model.draft(agent), item, onto)).map(Verdict::choices)
                .filter(offers -> !offers.isEmpty()).findFirst().orElse(List.of());
    }

    private static boolean ties(Picture picture, PaletteItem item, Optional<ElementId> onto) {
        return item == PaletteItem.SERVICE && onto.flatMap(picture.design().topology()::find).filter(other -> other instanceof Clone
                || other instanceof Primitive primitive && primitive.guestNode().isEmpty()
                && !picture.facts().isRemoteConnection(primitive)).isPresent();
    }

    /// the selected element, what lies around it, for a node the only site, the empty canvas
    private Stream<Optional<ElementId>> targets(Picture picture, PaletteItem item) {
        List<ElementId> sites = picture.design().topology().all(Site.class).map(Site::id).toList();
        boolean node = item == PaletteItem.CLUSTER_NODE || item == PaletteItem.REMOTE_NODE;
        Optional<ElementId> otherwise = node && sites.size() == 1 ? Optional.of(sites.getFirst()) : Optional.empty();
        // A new VM is selected, and the next one must not prefer the host where that one happens to run.
        Stream<Optional<ElementId>> near = item.isManagedVm() ? Stream.of(model.selection().primary())
                : model.selection().primary().stream().flatMap(id -> around(picture, item, id));
        return Stream.concat(near, Stream.of(otherwise));
    }

    /// Asks how many there shall be.
    void insertSeveral(PaletteItem item) {
        Picture picture = model.picture();
        targets(picture, item).filter(onto -> !PaletteDrop.of(model.draft(agent), item, onto).choices().isEmpty()).findFirst()
                .ifPresent(onto -> count("Number to add", List.of(PaletteDrop.repetition(model.draft(agent), item, onto))));
    }

    void duplicateSeveral() {
        count("Number of copies", Copying.repetitions(model.toCopy(), model.selection().ids(), model.spared()));
    }

    private void count(String question, List<Repetition> ways) {
        Rect at = onScreen(model.selection().ids());
        chooser.count(question, ways, at.right(), at.y(), this::apply);
    }

    /// What takes the item at each of several selected elements; empty where one of them has no such place.
    private List<Optional<ElementId>> takers(Picture picture, PaletteItem item) {
        List<Optional<Optional<ElementId>>> takers = model.selection().ids().stream().map(id -> around(picture, item, id)
                .filter(onto -> !PaletteDrop.of(model.draft(agent), item, onto).choices().isEmpty()).findFirst()).toList();
        return takers.stream().allMatch(Optional::isPresent) ? takers.stream().flatMap(Optional::stream).distinct().toList() : List.of();
    }

    private static Stream<Optional<ElementId>> around(Picture picture, PaletteItem item, ElementId id) {
        Optional<Placed> selected = picture.arrangement().show(id);
        Stream<Placed> outwards = Stream.iterate(selected, Optional::isPresent, placed -> placed.flatMap(picture::around)).flatMap(Optional::stream);
        return Stream.concat(Stream.of(Optional.of(id)).filter(_ -> ABOUT_SELECTION.contains(item)), outwards.map(placed -> placed.id().element()))
                .filter(onto -> !ties(picture, item, onto));
    }

    private void commit(List<Offer> offers) {
        OwnStep done = apply(offers.getFirst());
        if (offers.size() > 1) {
            Rect at = onScreen(offers.getFirst().shows());
            chooser.reconsider(offers, at.right(), at.y(), other -> {
                if (done.takeBack()) {
                    apply(other);
                }
            });
        }
    }

    /// The middle of the view for what is not in the picture.
    private Rect onScreen(Collection<ElementId> ids) {
        return model.drawn().boundsOf(ids).map(model.viewport()::screen)
                .orElse(new Rect(model.viewport().width() / 2, model.viewport().height() / 2, 0, 0));
    }

    private OwnStep apply(Offer offer) {
        OwnStep done = OwnStep.commit(model.session(), offer.edit());
        model.selection().set(offer.shows());
        model.follow(offer.shows());
        // The user has not chosen the place, so a drawing that fits must not grow out of view.
        Rect all = model.drawn().bounds();
        if (!model.shows(all) && model.viewport().fitting(all, 1).zoom() >= model.viewport().zoom()) {
            model.reveal(all);
        }
        return done;
    }
}
