package org.quorate.app.mode.compare;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.application.Platform;
import javafx.scene.control.ComboBox;
import org.quorate.app.files.DesignStore;
import org.quorate.app.files.Opened;

/// The two lists in which the user chooses the compared versions.
final class VersionChoice {

    private final DesignStore store;
    private final Versions versions;
    private final BooleanSupplier isShown;
    private final Runnable chosen;
    private final ComboBox<Version> before = list("compare-before");
    private final ComboBox<Version> now = list("compare-now");
    private Pair last;
    private boolean isListing;

    private record Pair(Version before, Version now) {
    }

    /// @param chosen runs when the user has chosen another version
    VersionChoice(DesignStore store, Versions versions, BooleanSupplier isShown, Runnable chosen) {
        this.store = store;
        this.versions = versions;
        this.isShown = isShown;
        this.chosen = chosen;
        last = new Pair(versions.screen(), versions.screen());
    }

    private ComboBox<Version> list(String id) {
        ComboBox<Version> list = new ComboBox<>();
        list.setId(id);
        list.setMaxWidth(240);
        list.setMinWidth(60);
        list.setOnAction(_ -> selected());
        return list;
    }

    ComboBox<Version> before() {
        return before;
    }

    ComboBox<Version> now() {
        return now;
    }

    Sides sides() {
        return new Sides(versions.heading(last.before()), versions.heading(last.now()));
    }

    boolean isOnScreen(ComboBox<Version> list) {
        return list.getValue() == versions.screen();
    }

    /// Returns a source for any thread.
    Version.Source source(ComboBox<Version> list) {
        Opened present = store.present();
        return isOnScreen(list) ? () -> present : list.getValue().source();
    }

    /// Fills both lists again, and selects two versions.
    void select(Version earlier, Version later) {
        isListing = true;
        List.of(before, now).forEach(list -> list.getItems().setAll(versions.all()));
        selectIn(before, earlier);
        selectIn(now, later);
        last = new Pair(before.getValue(), now.getValue());
        isListing = false;
    }

    private static void selectIn(ComboBox<Version> list, Version wanted) {
        list.setValue(list.getItems().stream().filter(version -> version.origin().equals(wanted.origin())).findFirst().orElse(wanted));
    }

    private void selected() {
        if (isListing) {
            return;
        }
        Pair wanted = new Pair(before.getValue(), now.getValue());
        if (versions.isAnother(wanted.before()) || versions.isAnother(wanted.now())) {
            // JavaFX throws if the items of a list are replaced while it handles a click on one of them.
            Platform.runLater(() -> askForFile(wanted));
        } else {
            last = wanted;
            chosen.run();
        }
    }

    private void askForFile(Pair wanted) {
        Optional<Version> file = isShown.getAsBoolean() ? versions.ask() : Optional.empty();
        if (file.isEmpty()) {
            select(last.before(), last.now());
            return;
        }
        select(versions.isAnother(wanted.before()) ? file.get() : wanted.before(),
                versions.isAnother(wanted.now()) ? file.get() : wanted.now());
        chosen.run();
    }
}
