package org.quorate.app.panel.problems;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.analysis.unknown.Gap;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.assumption.AssumptionFields;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.ShortNames;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Says how many rules could not judge and which facts they lack, so that nobody takes silence for approval.
final class UnjudgedFoot extends HBox {

    private static final int MOST_RULES = 6;

    private final DesignSession session;
    private final Consumer<MissingFact> open;
    private final Label count = Labels.of("Checking", "strong");
    private final Label reasons = Labels.wrapped("");
    private final Hyperlink tell = new Hyperlink("Add missing data…");
    private List<MissingFact> facts = List.of();

    /// @param open shows the fields in which something can be told
    UnjudgedFoot(DesignSession session, Consumer<MissingFact> open) {
        this.session = session;
        this.open = open;
        setId("unjudged");
        getStyleClass().add("unjudged");
        count.setMinWidth(USE_PREF_SIZE);
        tell.setId("tell");
        tell.setMinWidth(USE_PREF_SIZE);
        tell.setVisible(false);
        tell.setOnAction(_ -> Cards.show(tell, card()));
        reasons.setId("unjudged-reasons");
        reasons.setMaxWidth(Double.MAX_VALUE);
        reasons.widthProperty().subscribe(this::showReasons);
        setMinHeight(USE_PREF_SIZE);
        HBox.setHgrow(reasons, Priority.ALWAYS);
        getChildren().addAll(Icons.of("mdi2h-help-circle-outline", "unknown-icon"), count, reasons, tell, new OpenTasksLink(session));
    }

    void show(Judged judged) {
        facts = MissingFact.of(judged.result());
        count.setText(words(judged.result().unjudged().size()));
        showReasons();
        reasons.setTooltip(facts.isEmpty() ? null : new Tooltip(facts.stream().map(MissingFact::reason).collect(Collectors.joining("\n"))));
        tell.setVisible(!facts.isEmpty() || !gaps().isEmpty());
    }

    /// Shows the reason that skips most rules, and as many further whole reasons as fit on its line. The card lists all.
    private void showReasons() {
        String shown = "";
        for (MissingFact fact : facts.stream().sorted(Comparator.comparingInt(each -> -each.rules().size())).toList()) {
            String longer = (shown + " " + fact.reason()).strip();
            if (!shown.isEmpty() && ShortNames.width(longer, reasons.getFont()) > reasons.getWidth()) {
                break;
            }
            shown = longer;
        }
        reasons.setText(shown);
    }

    /// `10 rules skipped`
    static String words(int unjudged) {
        return unjudged == 0 ? "No rules skipped" : Count.of(unjudged, "rule") + " skipped";
    }

    private List<Gap> gaps() {
        return Gap.of(session.facts());
    }

    private VBox card() {
        VBox card = new VBox();
        card.getStyleClass().add("telling");
        facts.forEach(fact -> {
            Hyperlink link = new Hyperlink(fact.place().map(MissingFact.Place::words).orElse(""));
            link.setVisible(fact.place().isPresent());
            link.setManaged(link.isVisible());
            link.setOnAction(_ -> {
                card.getScene().getWindow().hide();
                open.accept(fact);
            });
            card.getChildren().add(new VBox(Labels.wrapped(fact.reason()), new HBox(8, link, Labels.of(fact.rules().size() > MOST_RULES
                    ? Count.of(fact.rules().size(), "rule") : String.join(", ", fact.rules()), "muted"))));
        });
        if (AssumeNothingElse.none(session.design()) != session.design()) {
            Hyperlink whole = new Hyperlink("Treat the import as complete");
            whole.setId("tell-rest");
            whole.setOnAction(_ -> {
                card.getScene().getWindow().hide();
                session.commit(Edit.of("Treat the import as complete", AssumeNothingElse::none));
            });
            card.getChildren().add(whole);
        }
        if (!gaps().isEmpty()) {
            AssumptionFields fields = new AssumptionFields(edit -> {
                card.getScene().getWindow().hide();
                session.commit(edit);
            });
            fields.show(gaps());
            card.getChildren().addAll(Labels.of("Values assumed by what-if", "strong"), fields);
        }
        return card;
    }
}
