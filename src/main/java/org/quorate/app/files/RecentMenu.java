package org.quorate.app.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// The designs that were open lately, in a menu.
public final class RecentMenu extends Menu {

    private final Supplier<List<Path>> recent;
    private final Consumer<Path> open;
    private final Runnable clear;

    public RecentMenu(Supplier<List<Path>> recent, Consumer<Path> open, Runnable clear) {
        super("Open recent");
        this.recent = recent;
        this.open = open;
        this.clear = clear;
        setId("menu-recent");
        setOnShowing(_ -> fill());
        fill();
    }

    private void fill() {
        getItems().setAll(recent.get().stream().map(this::item).toList());
        if (getItems().isEmpty()) {
            MenuItem none = new MenuItem("No recent designs");
            none.setDisable(true);
            getItems().add(none);
        } else {
            MenuItem all = new MenuItem("Clear list");
            all.setOnAction(_ -> clear.run());
            getItems().addAll(new SeparatorMenuItem(), all);
        }
    }

    private MenuItem item(Path file) {
        MenuItem item = new MenuItem(file.getFileName() + "   " + file.getParent());
        item.setMnemonicParsing(false);
        item.setDisable(!Files.exists(file));
        item.setOnAction(_ -> open.accept(file));
        return item;
    }
}
