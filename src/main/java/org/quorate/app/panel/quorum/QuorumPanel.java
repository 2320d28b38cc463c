package org.quorate.app.panel.quorum;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.WhenVisible;
import org.quorate.model.ElementId;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.text.Titles;

/// Says whether the cluster is quorate, shows each vote as a block with the line of quorum, and what is left when one
/// thing fails.
public final class QuorumPanel implements Panel {

    /// below this width there is no room for a column of options
    private static final double NARROW = 900;

    private final Consumer<ElementId> go;
    private final Derived<Meaning, QuorumWords> words;
    private final VBox votes = new VBox(12);
    private final VBox losses = new VBox(6);
    private final VBox options = new VBox(6);
    private final HBox columns = new HBox();
    private final ScrollPane scroll = new ScrollPane(columns);

    /// @param go selects an element and brings it into view
    public QuorumPanel(DesignSession session, Tasks tasks, Consumer<ElementId> go) {
        this.go = go;
        columns.getStyleClass().add("quorum");
        scroll.setId("quorum");
        scroll.setFitToWidth(true);
        scroll.widthProperty().map(width -> width.doubleValue() < NARROW).subscribe(this::arrange);
        votes.setMinWidth(Region.USE_PREF_SIZE);
        words = new Derived<>(session, _ -> session.meaning(), meaning -> new QuorumWords(meaning.facts()), tasks.background(),
                tasks.foreground(), Duration.ZERO, scroll.sceneProperty().isNotNull());
        words.listen(WhenVisible.by(scroll, () -> words.value().filter(_ -> !words.isStale()).ifPresent(this::show)));
    }

    public boolean isBusy() {
        return words.isStale();
    }

    @Override
    public String id() {
        return "quorum";
    }

    @Override
    public String title() {
        return "Quorum";
    }

    @Override
    public String icon() {
        return "mdi2s-scale-balance";
    }

    @Override
    public Region content() {
        return scroll;
    }

    private void show(QuorumWords words) {
        Label verdict = new Label(words.verdict(), Icons.verdict(words.isQuorate()));
        verdict.getStyleClass().add("verdict");
        verdict.setId("quorum-verdict");
        votes.getChildren().setAll(verdict, VoteBlocks.of(words.votes()), arithmetic(words));
        losses.getChildren().setAll(Labels.of("Quorum after one failure", "column-title"));
        words.losses().forEach(loss -> losses.getChildren().add(loss(loss)));
        if (words.losses().isEmpty()) {
            losses.getChildren().add(new Label("No single failure in this design removes a vote."));
        }
        losses.getChildren().add(Labels.of("Simultaneous node failures", "column-title"));
        words.counts().forEach(row -> losses.getChildren().add(row(row, new Label(row.lost()))));
        options.getChildren().setAll(Labels.of("Active quorum options", "column-title"));
        words.effects().forEach(effect -> options.getChildren().add(effect(effect)));
    }

    /// The options stand below the votes where there is no room for a column of their own.
    private void arrange(boolean narrow) {
        columns.getChildren().setAll(narrow ? List.of(new VBox(12, votes, options), losses) : List.of(votes, losses, options));
    }

    private static GridPane arithmetic(QuorumWords words) {
        GridPane table = new GridPane(16, 2);
        for (List<String> line : words.arithmetic()) {
            table.addRow(table.getRowCount(), Labels.of(line.getFirst(), "muted"), Labels.of(line.getLast(), "mono"));
        }
        return table;
    }

    private HBox loss(QuorumTable.Row loss) {
        Hyperlink name = new Hyperlink(Titles.brief(loss.lost()));
        name.setMnemonicParsing(false);
        loss.element().ifPresent(element -> name.setOnAction(event -> go.accept(element)));
        return row(loss, name);
    }

    private static HBox row(QuorumTable.Row row, Labeled lost) {
        // the same in each row: where there is little room, the reason gives way
        lost.setMinWidth(130);
        lost.setPrefWidth(130);
        Label verdict = new Label(row.quorate() ? "keeps quorum" : "loses quorum", Icons.verdict(row.quorate()));
        verdict.setMinWidth(Region.USE_PREF_SIZE);
        return new HBox(8, lost, verdict, Labels.wrapped(row.reason(), "muted"));
    }

    private static VBox effect(QuorumWords.Effect effect) {
        Label text = Labels.wrapped(effect.effect());
        text.setMaxWidth(300);
        return new VBox(Labels.of(effect.option(), "mono"), text);
    }
}
