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
import org.quorate.text.DataFile;
import org.quorate.text.Identifiers;

/// The sample designs that the program contains. `pom.xml` copies them from `samples`.
public enum Sample {

    ROLES("three-roles-of-a-vm", "Three roles of a VM", "a VM as cluster node, managed VM and guest node, beside a remote node"),
    TWO_NODES("two-node-qdevice", "Two nodes and a quorum device", "a database with a floating IP address and a file system"),
    THREE_NODES("three-node-remotes-guests", "Three nodes with remote and guest nodes", "three racks, and a service in each guest node"),
    TWO_SITES("stretched-two-site", "A cluster across two sites", "a quorum device at a third site decides which one continues"),
    SCALE_OUT("scale-out-16-64-64", "16 cluster nodes, 64 guest nodes, 64 services", "a large cluster that scales out with guest nodes");

    private final String resource;
    private final String title;
    private final String summary;

    Sample(String file, String title, String summary) {
        this.resource = "/samples/" + file + ".yaml";
        this.title = title;
        this.summary = summary;
    }

    /// Returns an item for each sample.
    ///
    /// @param begin receives a copy of the chosen one
    public static List<MenuItem> menuItems(Consumer<DesignText.Parsed> begin) {
        List<MenuItem> items = new ArrayList<>();
        for (Sample sample : values()) {
            MenuItem item = new MenuItem(sample.title);
            item.setOnAction(_ -> begin.accept(sample.read()));
            items.add(item);
        }
        return items;
    }

    /// Returns a button for the start page.
    Button button(Consumer<DesignText.Parsed> begin) {
        Button button = new StartButton(new FontIcon("mdi2f-file-tree-outline"), title, summary, Labels.of("Open", "start-detail"),
                () -> begin.accept(read()));
        button.setId("welcome-sample-" + Identifiers.of(this));
        button.setAccessibleText(title + ", " + summary);
        return button;
    }

    /// Omits the path of the schema, which is wrong wherever the user saves the copy.
    private DesignText.Parsed read() {
        try {
            return DesignText.parse(resource, DataFile.text(Sample.class, resource).replaceFirst("^# yaml-language-server:.*\\s+", ""));
        } catch (UnusableFileException damaged) {
            throw new IllegalStateException("The bundled sample cannot be read", damaged);
        }
    }
}
