package org.quorate.app.panel.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.widget.control.Cards;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundBanner;
import org.quorate.simulate.found.FoundEntry;
import org.quorate.simulate.found.FoundState;
import org.quorate.text.Names;

/// The bar above all views that names the state, and says in two lines what is wrong in the cluster as found and what
/// happens next. Hidden without a status.
public final class FoundBar extends HBox {

    private static final double CARD_WIDTH = 560;
    private static final double MOST_CARD_HEIGHT = 420;

    private final DesignSession session;
    private final Derived<?, Optional<FoundState>> found;
    private final Label name = Labels.of("", "strong");
    private final Label headline = new Label();
    private final Label next = new Label();
    private final VBox words = new VBox(headline, next);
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
        next.setId("found-next");
        next.managedProperty().bind(next.textProperty().isNotEmpty());
        headline.setMnemonicParsing(false);
        next.setMnemonicParsing(false);
        words.setAlignment(Pos.CENTER_LEFT);
        words.setPrefWidth(0);
        words.widthProperty().subscribe(this::show);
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
        FoundBanner banner = state.isPresent() ? FoundBanner.of(state.get(), this::fits) : new FoundBanner("Reading the status…", "");
        headline.setText(isAsFound ? found.failureText().orElse(banner.state()) : "The views show a fresh start, not the imported status.");
        next.setText(banner.next());
        details.setVisible(state.filter(known -> !known.entries().isEmpty()).isPresent());
        other.setText(isAsFound ? "Show all nodes up" : "Show as found");
        boolean hasFailure = state.filter(FoundState::hasFailure).isPresent();
        name.setGraphic(hasFailure ? Icons.of("mdi2a-alert-octagon", "error-icon") : Icons.of("mdi2i-information", "info-icon"));
        getStyleClass().setAll(hasFailure ? List.of("found-bar", "error") : List.of("found-bar"));
    }

    private boolean fits(String line) {
        Text text = new Text(line);
        text.setFont(headline.getFont());
        return text.getLayoutBounds().getWidth() + 1 < words.getWidth();
    }

    private static Region card(FoundState state) {
        VBox entries = new VBox(8);
        for (FoundEntry entry : state.entries()) {
            VBox lines = new VBox(Labels.wrapped(entry.fullSummary(), "strong"));
            if (!entry.detail().isEmpty()) {
                lines.getChildren().add(Labels.wrapped(entry.detail()));
            }
            entries.getChildren().add(lines);
        }
        List<String> outlook = new ArrayList<>(state.recovery().sentences((names, _) -> Names.listed(names)));
        state.recovery().remarks().forEach(remark -> outlook.add(remark.text()));
        if (!outlook.isEmpty()) {
            entries.getChildren().add(new VBox(Labels.wrapped("What happens next", "strong"), Labels.wrapped(String.join(" ", outlook))));
        }
        entries.getChildren().add(Labels.wrapped("Findings and goals are about the design, with all nodes up.", "muted"));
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
