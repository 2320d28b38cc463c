package org.quorate.app.view.canvas.gesture;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.app.view.canvas.state.Handles;
import org.quorate.compose.Offer;
import org.quorate.compose.addresses.NodeAddresses;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.copying.Contents;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.naming.Naming;
import org.quorate.compose.plan.FenceAll;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Statement;
import org.quorate.finding.Fix;
import org.quorate.layout.Box;
import org.quorate.layout.Rect;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Edits a design as somebody does who tries everything, each time the same for a seed.
final class RandomUser {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private final Random random;
    private final Bench bench;
    private final Set<ElementId> touched = new HashSet<>();
    private Optional<Design> clipboard = Optional.empty();

    RandomUser(long seed, Bench bench) {
        this.random = new Random(seed);
        this.bench = bench;
    }

    /// What the latest edit was made on.
    Set<ElementId> touched() {
        return touched;
    }

    /// Does one thing.
    ///
    /// @return what it was
    String act() {
        touched.clear();
        bench.asked.clear();
        List<ElementId> shown = bench.model.selectable();
        String done = shown.isEmpty() ? drop(shown) : switch (random.nextInt(21)) {
            case 0, 1, 2 -> drop(shown);
            case 3, 4, 5 -> move(shown);
            case 6 -> delete(some(shown));
            case 7 -> took("duplicate", Copying.duplicate(bench.design(), some(shown), Design.EMPTY));
            case 8 -> copyAndPaste(some(shown));
            case 9 -> took("rename", Naming.of(bench.design(), one(shown), "n" + random.nextInt(50)).choices().stream().findFirst());
            case 10 -> link(one(shown), one(shown));
            case 11, 12 -> change(one(bench.design().topology().elements().stream().toList()));
            case 13 -> resize(one(shown));
            case 14 -> onTheDrawing(some(shown));
            case 15 -> setUpAll();
            case 16, 17 -> moveCable(shown);
            case 18 -> cable(some(shown));
            case 19 -> removeLine();
            default -> fix();
        };
        if (!bench.asked.isEmpty()) {
            bench.answer(random.nextInt(bench.asked.size()));
        }
        touched.addAll(bench.model.selection().ids());
        return done;
    }

    private String drop(List<ElementId> shown) {
        List<PaletteItem> items = List.of(PaletteItem.values());
        PaletteItem item = items.get(random.nextInt(items.size()));
        new PaletteGesture(bench.model, bench, item, () -> {}).finish(somewhere(shown));
        return "drop " + item;
    }

    private String move(List<ElementId> shown) {
        List<ElementId> moved = some(shown);
        bench.model.selection().set(moved);
        touched.addAll(moved);
        Pointer to = somewhere(shown);
        boolean alone = random.nextInt(4) == 0;
        MoveGesture gesture = new MoveGesture(bench.model, bench, bench.on(moved.getFirst()));
        gesture.drag(Bench.with(to, false, false, alone));
        gesture.finish(Bench.later(Bench.with(to, false, false, alone), 500));
        return "move " + moved + (alone ? " on the drawing alone" : "");
    }

    /// On an element or beside all.
    private Pointer somewhere(List<ElementId> shown) {
        Rect area = shown.isEmpty() || random.nextInt(5) == 0 ? bench.model.picture().arrangement().bounds().grown(300)
                : bench.bounds(one(shown));
        return Bench.pointer(bench.model.viewport().screenX(area.x() + random.nextDouble() * area.width()),
                bench.model.viewport().screenY(area.y() + random.nextDouble() * area.height()));
    }

    private String delete(List<ElementId> ids) {
        Contents contents = Contents.of(bench.design(), ids);
        boolean alone = random.nextBoolean();
        touched.addAll(ids);
        bench.model.session().commit(alone ? contents.moveOut().then(Edit.remove("Delete", ids))
                : Edit.remove("Delete", List.copyOf(Contents.with(bench.design(), ids))));
        return "delete " + ids + (alone ? "" : " with contents");
    }

    private String copyAndPaste(List<ElementId> ids) {
        Optional<Design> pasted = clipboard;
        clipboard = Optional.of(Copying.clip(bench.design(), ids));
        return took("paste", pasted.flatMap(clip -> Copying.paste(bench.design(), clip)));
    }

    private String took(String what, Optional<Offer> offer) {
        offer.ifPresent(taken -> {
            bench.model.session().commit(taken.edit());
            bench.model.selection().set(taken.shows());
        });
        return what + " " + offer.map(Offer::effect).orElse("nothing");
    }

    private String link(ElementId from, ElementId to) {
        bench.model.selection().set(from);
        new ConnectGesture(bench.model, bench, from, bench.on(from)).finish(bench.on(to));
        return "link " + from + " to " + to;
    }

    private String moveCable(List<ElementId> shown) {
        List<Link> lines = networkLines();
        if (lines.isEmpty()) {
            return "nothing";
        }
        Link line = one(lines);
        bench.model.selection().set(some(shown));
        line.states().element().filter(_ -> random.nextBoolean()).ifPresent(bench.model.selection()::toggle);
        Pointer from = bench.at(random.nextBoolean() ? line.route().getFirst() : line.route().getLast());
        LinkGesture gesture = new LinkGesture(bench.model, bench, line, from);
        Pointer to = onSwitch(shown);
        gesture.drag(to);
        gesture.finish(to);
        return "drag " + line.caption() + ": " + bench.model.session().undoLabel().orElse("nothing");
    }

    private String cable(List<ElementId> ids) {
        bench.model.selection().set(ids);
        bench.lines();
        new ConnectGesture(bench.model, bench, ids.getFirst(), bench.on(ids.getFirst())).finish(onSwitch(ids));
        return "cable " + ids + ": " + bench.model.session().undoLabel().orElse("nothing");
    }

    private Pointer onSwitch(List<ElementId> otherwise) {
        List<ElementId> switches = bench.model.picture().arrangement().boxes().stream().filter(placed -> placed.kind() == Box.Kind.SWITCH)
                .flatMap(placed -> placed.id().element().stream()).toList();
        return switches.isEmpty() ? somewhere(otherwise) : bench.on(one(switches));
    }

    private String removeLine() {
        List<Link> lines = networkLines();
        if (lines.isEmpty()) {
            return "nothing";
        }
        Link line = one(lines);
        bench.model.session().commit(bench.model.links().removal(line));
        return "remove " + line.caption();
    }

    private List<Link> networkLines() {
        return bench.lines().stream().filter(line -> line.states() instanceof Statement.Cable || line.states() instanceof Statement.Uplink)
                .toList();
    }

    /// Gives one field the value that another element of the kind has there.
    private String change(Element element) {
        List<Element> alike =
                bench.design().topology().elements().stream().filter(other -> other.getClass() == element.getClass()).toList();
        List<String> fields = Stream.of(element.getClass().getRecordComponents()).map(RecordComponent::getName)
                .filter(name -> !Set.of("id", "name").contains(name)).toList();
        if (fields.isEmpty()) {
            return "nothing";
        }
        String field = one(fields);
        Record changed = Components.with((Record) element, field, Components.get((Record) one(alike), field));
        touched.add(element.id());
        bench.model.session().commit(Edit.put("Change", (Element) changed).completed(NodeAddresses::followPorts));
        return "change " + field + " of " + element.id();
    }

    private String resize(ElementId id) {
        bench.model.selection().set(id);
        List<Handles.Handle> handles = Handles.of(bench.model).stream().filter(handle -> handle.use() == Handles.Use.RESIZE).toList();
        if (!handles.isEmpty()) {
            new ResizeGesture(bench.model, id, one(handles), Bench.pointer(500, 500))
                    .finish(Bench.pointer(300 + random.nextInt(400), 300 + random.nextInt(400)));
        }
        return "resize " + id;
    }

    private String onTheDrawing(List<ElementId> ids) {
        bench.model.selection().set(ids);
        Edit edit = switch (random.nextInt(4)) {
            case 0 -> Spots.fold(bench.design(), ids);
            case 1 -> Spots.lock(bench.design(), ids);
            case 2 -> Movable.nudge(bench.model.layout(), ids, random.nextInt(80) - 40, random.nextInt(80) - 40);
            default -> one(List.of(Alignment.values())).edit(bench.model.layout(), ids);
        };
        bench.model.session().commit(edit);
        return edit.label() + " " + ids;
    }

    private String setUpAll() {
        FenceAll fencing = new FenceAll(bench.design(), bench.model.session().facts());
        Numbering numbering = new Numbering(bench.design(), bench.model.session().facts());
        bench.model.session().commit(random.nextBoolean() ? fencing.offer(new FenceAll.Access("{name}-bmc", "admin", "secret")).edit()
                : numbering.edit(numbering.rows().stream().map(_ -> "10.7.0." + (1 + random.nextInt(9))).toList()));
        return bench.model.session().undoLabel().orElse("nothing");
    }

    private String fix() {
        List<Fix> fixes = CHECKER.check(bench.design()).findings().stream().flatMap(finding -> finding.fixes().stream()).toList();
        if (fixes.isEmpty()) {
            return "nothing";
        }
        Fix fix = one(fixes);
        bench.model.session().commit(fix.edit());
        return "fix: " + fix.label();
    }

    private <T> T one(Collection<T> all) {
        return List.copyOf(all).get(random.nextInt(all.size()));
    }

    private List<ElementId> some(List<ElementId> shown) {
        List<ElementId> some = new ArrayList<>(List.of(one(shown)));
        while (random.nextInt(4) == 0) {
            some.add(one(shown));
        }
        return some.stream().distinct().toList();
    }
}
