package org.quorate.app.panel.status;

import java.util.List;
import java.util.Optional;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundEntry;
import org.quorate.simulate.found.FoundState;

/// The bar above all views that names the state, and says what is wrong in the cluster as found. Hidden without a status.
public final class FoundBar extends HBox {

    private static final double CARD_WIDTH = 560;
    private static final double MOST_CARD_HEIGHT = 420;

    private final DesignSession session;
    private final Derived<?, Optional<FoundState>> found;
    private final Label name = Labels.of("", "strong");
    private final Text headline = new Text();
    private final Text remark = new Text();
    private final Hyperlink details = new Hyperlink("Details…");
    private final Hyperlink other = new Hyperlink();
    private boolean isWanted = true;

    /// @param found is empty with all nodes up
    public FoundBar(DesignSession session, Derived<?, Optional<FoundState>> found) {
        this.session = session;
        this.found = found;
        setId("found-bar");
        name.setId("found-state");
        headline.setId("found-headline");
        remark.setId("found-remark");
        TextFlow words = new TextFlow(headline, remark);
        words.setMaxHeight(USE_PREF_SIZE);
        new PendingMark(found.freshness()).dim(words);
        setHgrow(words, Priority.ALWAYS);
        details.setId("found-details");
        details.setOnAction(_ -> found.value().flatMap(state -> state).ifPresent(state -> Cards.showBelow(details, card(state))));
        details.managedProperty().bind(details.visibleProperty());
        other.setId("found-switch");
        other.setOnAction(_ -> session.useStatus(!session.usesStatus()));
        List.of(name, details, other).forEach(part -> part.setMinWidth(USE_PREF_SIZE));
        getChildren().addAll(name, words, details, other);
        managedProperty().bind(visibleProperty());
        session.listen((_, _) -> show());
        found.listen(this::show);
        show();
    }

    /// Hides the bar while a mode or the start page has the window.
    public void setWanted(boolean wanted) {
        isWanted = wanted;
        show();
    }

    private void show() {
        boolean isAsFound = session.usesStatus();
        Optional<FoundState> state = found.value().flatMap(known -> known).filter(_ -> isAsFound);
        setVisible(isWanted && session.status().isPresent());
        name.setText((isAsFound ? StartState.AS_FOUND : StartState.ALL_NODES_UP) + ":");
        headline.setText(!isAsFound ? "The views show a fresh start, not the imported status."
                : found.failureText().or(() -> state.map(FoundState::fullHeadline)).orElse("Reading the status…"));
        details.setVisible(state.filter(known -> !known.entries().isEmpty()).isPresent());
        remark.setText(details.isVisible() ? "  Findings and goals are about the design, with all nodes up." : "");
        other.setText(isAsFound ? "Show all nodes up" : "Show as found");
        boolean hasFailure = state.filter(FoundState::hasFailure).isPresent();
        name.setGraphic(hasFailure ? Icons.of("mdi2a-alert-octagon", "error-icon") : Icons.of("mdi2i-information", "info-icon"));
        getStyleClass().setAll(hasFailure ? List.of("found-bar", "error") : List.of("found-bar"));
    }

    private static Region card(FoundState state) {
        VBox entries = new VBox(8);
        for (FoundEntry entry : state.entries()) {
            VBox lines = new VBox(Labels.wrapped(entry.summary(), "strong"));
            if (!entry.detail().isEmpty()) {
                lines.getChildren().add(Labels.wrapped(entry.detail()));
            }
            entries.getChildren().add(lines);
        }
        state.recovery().text().ifPresent(text -> entries.getChildren()
                .add(new VBox(Labels.wrapped("What happens next", "strong"), Labels.wrapped(text))));
        ScrollPane scroll = new ScrollPane(entries);
        scroll.setId("found-entries");
        scroll.setFitToWidth(true);
        scroll.setPrefWidth(CARD_WIDTH);
        scroll.setMaxHeight(MOST_CARD_HEIGHT);
        entries.setPrefWidth(CARD_WIDTH);
        entries.heightProperty().subscribe(height -> scroll.setPrefViewportHeight(height.doubleValue()));
        return scroll;
    }
}
