package org.quorate.app.welcome;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.MenuItem;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.StartButton;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.text.DataFile;

/// The sample designs that the program contains. `pom.xml` copies them from `samples`.
public enum Sample {

    ROLES("three-roles-of-a-vm", "Three roles of a VM"),
    TWO_NODES("two-node-qdevice", "Two nodes and a quorum device"),
    THREE_NODES("three-node-remotes-guests", "Three nodes with remote and guest nodes"),
    TWO_SITES("stretched-two-site", "A cluster across two sites"),
    SCALE_OUT("scale-out-16-64-64", "16 cluster nodes, 64 guest nodes, 64 services");

    private final String resource;
    private final String title;

    Sample(String file, String title) {
        this.resource = "/samples/" + file + ".yaml";
        this.title = title;
    }

    /// Returns an item for each sample.
    ///
    /// @param begin receives a copy of the chosen one
    public static List<MenuItem> menuItems(Consumer<Design> begin) {
        List<MenuItem> items = new ArrayList<>();
        for (Sample sample : values()) {
            MenuItem item = new MenuItem(sample.title);
            item.setOnAction(_ -> begin.accept(sample.design()));
            items.add(item);
        }
        return items;
    }

    /// Returns a button for the start page.
    Button button(String summary, Consumer<Design> begin) {
        Button button = new StartButton(new FontIcon("mdi2m-monitor"), title, summary, Labels.of("Sample", "start-detail"),
                () -> begin.accept(design()));
        button.setId("welcome-sample");
        button.setAccessibleText(title + ", " + summary);
        return button;
    }

    private Design design() {
        try {
            return DesignText.parse(resource, DataFile.text(Sample.class, resource)).design();
        } catch (UnusableFileException damaged) {
            throw new IllegalStateException("The bundled sample cannot be read", damaged);
        }
    }
}
