package org.quorate.app.welcome;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.compose.cabling.CablePattern;
import org.quorate.compose.plan.Infrastructure;
import org.quorate.compose.plan.Infrastructure.QnetdLocation;
import org.quorate.compose.plan.Infrastructure.Storage;
import org.quorate.text.Count;

/// The questions about the [Infrastructure] of a plan, below the choice of the distribution.
final class InfrastructureForm extends GridPane {

    private static final double FIELD = 270;

    private final ComboBox<Optional<CablePattern>> cabling = ChoiceWords.box("plan-cabling",
            List.of(Optional.of(CablePattern.TWO_SWITCHES), Optional.of(CablePattern.TOP_OF_RACK), Optional.of(CablePattern.ONE_SWITCH),
                    Optional.of(CablePattern.EXISTING_SWITCH), Optional.empty()),
            choice -> choice.map(InfrastructureForm::label).orElse("Not yet"), FIELD);
    private final ComboBox<Integer> siteLinks = ChoiceWords.box("plan-site-links", List.of(2, 1, 0),
            count -> count == 0 ? "Not specified" : Count.of(count, "link") + " between the sites", FIELD);
    private final ComboBox<Storage> storage = ChoiceWords.box("plan-storage", List.of(Storage.values()), InfrastructureForm::label, FIELD);
    private final ComboBox<QnetdLocation> qnetd =
            ChoiceWords.box("plan-qnetd-location", List.of(QnetdLocation.values()), InfrastructureForm::label, FIELD);

    InfrastructureForm(Control distribution, ObservableValue<Integer> sites, ObservableValue<Boolean> hasQuorumDevice) {
        super(12, 8);
        row("Distribution", distribution);
        row("Cabling", cabling);
        row("Shared storage", storage);
        row("Site links", siteLinks);
        row("qnetd location", qnetd);
        siteLinks.disableProperty().bind(sites.map(count -> count < 2));
        qnetd.disableProperty().bind(hasQuorumDevice.map(has -> !has));
    }

    private static String label(CablePattern pattern) {
        return switch (pattern) {
            case ONE_SWITCH -> "One switch for each network";
            case TWO_SWITCHES -> "Two switches in each site";
            case TOP_OF_RACK -> "Switches per rack, with uplinks";
            case EXISTING_SWITCH -> "One switch in each site";
            case HOST_PORT, DIRECT -> throw new IllegalArgumentException(pattern + " does not suit all networks");
        };
    }

    private static String label(Storage choice) {
        return switch (choice) {
            case NONE -> "None";
            case ONE_ARRAY -> "One array";
            case MIRRORED -> "Two mirrored arrays";
        };
    }

    private static String label(QnetdLocation choice) {
        return switch (choice) {
            case UNSPECIFIED -> "Not specified";
            case OWN_SITE -> "A separate site";
            case FIRST_SITE -> "The first site";
        };
    }

    private void row(String question, Control field) {
        Label label = new Label(question);
        label.setLabelFor(field);
        label.setMinWidth(USE_PREF_SIZE);
        label.disableProperty().bind(field.disabledProperty());
        addRow(getRowCount(), label, field);
    }

    /// Runs after each change of an answer.
    void listen(Runnable changed) {
        Stream.of(cabling, siteLinks, storage, qnetd).forEach(choice -> choice.valueProperty().subscribe((_, _) -> changed.run()));
    }

    Infrastructure infrastructure() {
        return new Infrastructure(cabling.getValue(), siteLinks.getValue(), storage.getValue(), qnetd.getValue());
    }
}
