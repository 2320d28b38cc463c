package org.quorate.app.view.canvas;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.quorate.app.document.DesignSession;
import org.quorate.app.panel.palette.ServiceAgents;
import org.quorate.app.view.canvas.gesture.Chooser;
import org.quorate.app.widget.control.AgentList;
import org.quorate.app.widget.control.Popups;
import org.quorate.compose.Offer;
import org.quorate.compose.Repetition;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.AgentName;

/// Offers as a small menu at the pointer. It closes when the design changes, because the offers were for the design before, and when
/// the keyboard goes elsewhere.
public final class Choices implements Chooser {

    private final Node view;
    private final ContextMenu menu = new ContextMenu();
    private Runnable hidePrompt = () -> { };

    public Choices(Node view, DesignSession session) {
        this.view = view;
        session.listen((_, _) -> hide());
        view.focusedProperty().subscribe(focused -> {
            if (!focused) {
                hide();
            }
        });
        Popups.closeAtClickOn(view, menu);
        menu.setId("canvas-choices");
        menu.setConsumeAutoHidingEvents(false);
        closeOnEscape(menu);
    }

    /// Esc closes a menu and does nothing else; left alone, a menu lets the key through to what lies below.
    static void closeOnEscape(ContextMenu shown) {
        shown.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                shown.hide();
                event.consume();
            }
        });
    }

    @Override
    public void choose(List<Offer> offers, double x, double y, Consumer<Offer> then) {
        menu.getItems().setAll(offers.stream().map(offer -> item(new MenuItem(offer.effect()), offer, then)).toList());
        show(x, y);
    }

    @Override
    public void count(String question, List<Repetition> ways, double x, double y, Consumer<Offer> then) {
        hide();
        Point2D at = view.localToScreen(x, y);
        if (at != null) {
            CountPrompt prompt = new CountPrompt(question, ways, then);
            hidePrompt = prompt::hide;
            prompt.show(view, at.getX() + 2, at.getY() + 2);
        }
    }

    @Override
    public void agent(PaletteItem item, double x, double y, Consumer<AgentName> then) {
        hide();
        Optional<AgentName> only = ServiceAgents.only(item);
        Point2D at = view.localToScreen(x, y);
        if (only.isPresent()) {
            then.accept(only.get());
        } else if (at != null) {
            AgentList list = new AgentList("Search agents, or type systemd:UNIT", text -> ServiceAgents.matching(item, text), then);
            hidePrompt = list::hide;
            list.show(view, at.getX() + 2, at.getY() + 2);
        }
    }

    private void hide() {
        menu.hide();
        hidePrompt.run();
        hidePrompt = () -> { };
    }

    @Override
    public void reconsider(List<Offer> offers, double x, double y, Consumer<Offer> instead) {
        ToggleGroup group = new ToggleGroup();
        Offer present = offers.getFirst();
        menu.getItems().setAll(offers.stream().map(offer -> {
            RadioMenuItem item = new RadioMenuItem(offer.effect());
            item.setToggleGroup(group);
            item.setSelected(offer == present);
            return item(item, offer, chosen -> {
                if (chosen != present) {
                    instead.accept(chosen);
                }
            });
        }).toList());
        show(x, y);
    }

    private static MenuItem item(MenuItem item, Offer offer, Consumer<Offer> action) {
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.accept(offer));
        return item;
    }

    private void show(double x, double y) {
        Point2D at = view.localToScreen(x, y);
        if (at != null) {
            menu.show(view, at.getX() + 2, at.getY() + 2);
            // only a menu that shows for the first time does so by itself
            Optional.ofNullable(menu.getItems().getFirst().getStyleableNode()).ifPresent(Node::requestFocus);
        }
    }
}
