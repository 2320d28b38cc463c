package org.quorate.app.mode.whatif.events;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.UsualFailure;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.widget.control.Popups;
import org.quorate.layout.BoxId;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Menus of the events that make sense after all that was tried.
public final class EventMenu {

    private final DesignSession session;
    private final Playthrough playthrough;
    private final Dialogs dialogs;
    private final Supplier<Optional<ClusterCondition>> condition;
    private final Consumer<Event> chosen;

    public EventMenu(DesignSession session, Playthrough playthrough, Dialogs dialogs) {
        this(session, playthrough, dialogs, playthrough::condition, event -> playthrough.add(event, false));
    }

    private EventMenu(DesignSession session, Playthrough playthrough, Dialogs dialogs, Supplier<Optional<ClusterCondition>> condition,
            Consumer<Event> chosen) {
        this.condition = condition;
        this.chosen = chosen;
        this.session = session;
        this.playthrough = playthrough;
        this.dialogs = dialogs;
    }

    /// Returns the same menus for another cluster than the predicted one.
    public EventMenu redirected(Supplier<Optional<ClusterCondition>> state, Consumer<Event> apply) {
        return new EventMenu(session, playthrough, dialogs, state, apply);
    }

    /// Shows the context menu of an object.
    public void show(BoxId box, Region owner, double screenX, double screenY) {
        ContextMenu shown = new ContextMenu();
        shown.getItems().addAll(of(box));
        Popups.closeAtClickOn(owner, shown);
        shown.show(owner, screenX, screenY);
    }

    /// Opens the menu of what can be done in the whole cluster.
    public MenuButton button() {
        MenuButton button = new MenuButton("Add event", null, new MenuItem());
        button.setId("what-if-event");
        button.setOnShowing(_ -> button.getItems().setAll(items(choices(PlannedEvents::all))));
        return button;
    }

    /// What can happen to an element or clone instance.
    public List<MenuItem> of(BoxId box) {
        return items(choices(events -> events.of(box)));
    }

    /// Returns the event for a click: it fails a working object or clone instance, crashes a managed VM, and restores a failed one.
    public Optional<Event> clicked(BoxId box) {
        Optional<ClusterCondition> now = condition.get();
        if (PlannedEvents.isInstance(box)) {
            return now.flatMap(state -> new PlannedEvents(session.facts(), playthrough.engine().words(), state).toggleInstance(box));
        }
        return box.element().map(Part::of).flatMap(this::clicked);
    }

    /// The same for an object or one of its cables.
    public Optional<Event> clicked(Part part) {
        if (FaultTree.of(session.facts()).number(part).isEmpty()) {
            return Optional.empty();
        }
        Set<Part> failed = condition.get().map(ClusterCondition::failed).orElse(Set.of());
        return Optional.of(failed.contains(part) ? new Event.Return(part) : UsualFailure.of(session.facts(), part));
    }

    private List<EventChoice> choices(Function<PlannedEvents, List<EventChoice>> of) {
        return condition.get().map(now -> of.apply(new PlannedEvents(session.facts(), playthrough.engine().words(), now))).orElse(List.of(new EventChoice.Pending()));
    }

    private List<MenuItem> items(List<EventChoice> choices) {
        return choices.stream().map(this::item).toList();
    }

    private MenuItem item(EventChoice choice) {
        MenuItem item = switch (choice) {
            case EventChoice.Play play -> {
                MenuItem one = new MenuItem(play.text());
                one.setOnAction(_ -> chosen.accept(play.event()));
                yield one;
            }
            case EventChoice.Pending computing -> {
                MenuItem pending = new MenuItem(computing.text());
                pending.setDisable(true);
                yield pending;
            }
            case EventChoice.Several several -> {
                Menu menu = new Menu(several.text());
                menu.getItems().addAll(items(several.choices()));
                yield menu;
            }
            case EventChoice.Split split -> {
                MenuItem asked = new MenuItem(split.text());
                asked.setOnAction(_ -> split());
                yield asked;
            }
        };
        item.setMnemonicParsing(false);
        return item;
    }

    private void split() {
        SplitGroups groups = new SplitGroups(session.facts());
        if (dialogs.confirm("Split the cluster network", new SplitForm(groups), "Split") && groups.isSplit()) {
            chosen.accept(groups.event());
        }
    }
}
