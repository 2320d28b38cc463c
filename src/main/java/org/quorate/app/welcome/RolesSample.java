package org.quorate.app.welcome;

import java.util.function.Consumer;
import javafx.scene.control.Button;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.StartButton;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.text.DataFile;

/// Offers the sample on the three roles of a VM.
final class RolesSample {

    private static final String RESOURCE = "/samples/three-roles-of-a-vm.yaml";
    private static final String TITLE = "Three roles of a VM";
    private static final String SUMMARY = "a VM as cluster node, managed VM and guest node, beside a remote node";

    private RolesSample() {
    }

    /// @param begin receives a copy of the sample
    static Button button(Consumer<Design> begin) {
        Button button = new StartButton(new FontIcon("mdi2m-monitor"), TITLE, SUMMARY, Labels.of("Sample", "start-detail"),
                () -> begin.accept(design()));
        button.setId("welcome-sample");
        button.setAccessibleText(TITLE + ", " + SUMMARY);
        return button;
    }

    private static Design design() {
        try {
            return DesignText.parse(RESOURCE, DataFile.text(RolesSample.class, RESOURCE)).design();
        } catch (UnusableFileException damaged) {
            throw new IllegalStateException("The bundled sample cannot be read", damaged);
        }
    }
}
