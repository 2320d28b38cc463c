package org.quorate.app.widget.finding;

import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;

/// A finding beside the object that it is about: what is so, from which facts it follows, the remedy.
public final class FindingCard extends VBox {

    /// letters that a button has room for where the inspector is narrow
    private static final int LONGEST = 22;

    /// @param apply does a fix
    /// @param why   leads to the reason
    public FindingCard(Finding finding, Consumer<Fix> apply, Runnable why) {
        getStyleClass().addAll("card", "finding-card", finding.severity().word());
        Label title = Labels.wrapped(finding.message(), "strong");
        title.setGraphic(Severities.icon(finding.severity(), 16));
        getChildren().add(title);
        finding.because().forEach(fact -> getChildren().add(Labels.wrapped(fact, "finding-fact")));
        HBox buttons = new HBox();
        buttons.getStyleClass().add("card-buttons");
        finding.fixes().stream().findFirst().ifPresent(fix -> {
            boolean brief = fix.label().length() <= LONGEST;
            if (!brief && !fix.choice()) {
                getChildren().add(Labels.wrapped(fix.label() + "?"));
            }
            Button button = fix.choice() ? Buttons.of("Choose a fix", "mdi2l-lightbulb-on-outline", why)
                    : Buttons.of(brief ? fix.label() : "Apply", "mdi2l-lightbulb-on-outline", () -> apply.accept(fix));
            button.setId("fix-" + finding.rule());
            button.getStyleClass().add("accent");
            buttons.getChildren().add(button);
        });
        buttons.getChildren().add(Buttons.of("Explain", why));
        buttons.getChildren().forEach(button -> ((Button) button).setMinWidth(USE_PREF_SIZE));
        getChildren().addAll(buttons, Labels.of(finding.rule(), "mono", "muted"));
    }
}
