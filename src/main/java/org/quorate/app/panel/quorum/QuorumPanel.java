package org.quorate.app.panel.quorum;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.HPos;
import javafx.geometry.Pos;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.app.shell.Panel;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.control.WhenVisible;
import org.quorate.app.widget.finding.Mark;
import org.quorate.model.ElementId;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.text.Titles;

/// Says whether the cluster is quorate, shows each vote as a block with the line of quorum, and what is left when one
/// thing fails.
public final class QuorumPanel implements Panel {

    private static final double VOTES_WIDTH = 300;
    /// In a narrower panel, the failures are below the votes.
    private static final double TWO_COLUMNS = 720;

    private final DesignSession session;
    private final Consumer<ElementId> go;
    private final Runnable addFile;
    private final Derived<Meaning, QuorumWords> words;
    private final PendingMark pending;
    private final VBox page = new VBox();
    private final GridPane columns = new GridPane(24, 8);
    private final ScrollPane scroll = new ScrollPane(page);

    /// @param go      selects an element and brings it into view
    /// @param addFile imports corosync.conf into the design
    public QuorumPanel(DesignSession session, Tasks tasks, Consumer<ElementId> go, Runnable addFile) {
        this.session = session;
        this.go = go;
        this.addFile = addFile;
        page.getStyleClass().add("quorum");
        scroll.setId("quorum");
        scroll.setFitToWidth(true);
        scroll.widthProperty().subscribe(this::arrange);
        words = new Derived<>(session, _ -> session.meaning(), meaning -> new QuorumWords(meaning.facts()),
                tasks.background(), tasks.foreground(), Duration.ZERO, scroll.sceneProperty().isNotNull());
        pending = new PendingMark(words.freshness());
        words.listen(WhenVisible.by(scroll, this::follow));
    }

    private void follow() {
        if (words.value().isEmpty()) {
            page.getChildren().setAll(words.failureText().map(Labels::wrapped).stream().toList());
        }
        words.current().ifPresent(this::show);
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
    public Optional<PendingMark> pending() {
        return Optional.of(pending);
    }

    @Override
    public Region content() {
        return scroll;
    }

    private void show(QuorumWords words) {
        QuorumState state = words.state();
        Label verdict = Labels.wrapped(words.verdict(session.status().isPresent()), "verdict");
        verdict.setGraphic(Mark.of(state).icon());
        verdict.setId("quorum-verdict");
        page.getChildren().setAll(verdict);
        state.missingFile().map(this::missingFile).ifPresent(page.getChildren()::add);
        if (state.kind() != QuorumState.Kind.NO_NODES) {
            GridPane losses = losses(words);
            GridPane.setHgrow(losses, Priority.ALWAYS);
            columns.getChildren().setAll(votes(words), losses);
            arrange();
            page.getChildren().add(columns);
        }
    }

    private void arrange() {
        boolean isNarrow = scroll.getWidth() < TWO_COLUMNS;
        if (!columns.getChildren().isEmpty()) {
            GridPane.setConstraints(columns.getChildren().getLast(), isNarrow ? 0 : 1, isNarrow ? 1 : 0);
        }
    }

    private HBox missingFile(String assumption) {
        Hyperlink add = new Hyperlink("Import corosync.conf…");
        add.setId("quorum-add-file");
        add.setMinWidth(Region.USE_PREF_SIZE);
        add.setOnAction(_ -> addFile.run());
        HBox line = new HBox(8, Labels.wrapped(assumption, "muted"), add);
        line.setId("quorum-assumed");
        line.setAlignment(Pos.CENTER_LEFT);
        return line;
    }

    private static VBox votes(QuorumWords words) {
        QuorumState state = words.state();
        VBox column = new VBox(8);
        column.setMinWidth(VOTES_WIDTH);
        column.setPrefWidth(VOTES_WIDTH);
        (state.absent().isEmpty() ? Optional.of(VoteBlocks.of(words.votes())) : state.tally().map(VoteBlocks::of))
                .ifPresent(column.getChildren()::add);
        column.getChildren().addAll(Labels.wrapped(String.join(" ", state.details())), arithmetic(words));
        if (!words.effects().isEmpty()) {
            column.getChildren().add(Labels.of(state.isAssumed() ? "Assumed quorum options" : "Active quorum options", "column-title"));
            words.effects().forEach(effect -> column.getChildren().add(effect(effect)));
        }
        return column;
    }

    private static GridPane arithmetic(QuorumWords words) {
        GridPane table = new GridPane(16, 2);
        for (List<String> line : words.arithmetic()) {
            table.addRow(table.getRowCount(), Labels.of(line.getFirst(), "muted"), Labels.of(line.getLast(), "mono"));
        }
        return table;
    }

    private GridPane losses(QuorumWords words) {
        GridPane table = new GridPane(10, 4);
        table.setId("quorum-losses");
        table.getColumnConstraints().addAll(new ColumnConstraints(90, Region.USE_COMPUTED_SIZE, 200),
                new ColumnConstraints(Region.USE_PREF_SIZE, Region.USE_COMPUTED_SIZE, Region.USE_PREF_SIZE),
                new ColumnConstraints(Region.USE_COMPUTED_SIZE, 120, Double.MAX_VALUE, Priority.ALWAYS, HPos.LEFT, true));
        if (words.table().tolerated().isEmpty()) {
            addLine(table, Labels.wrapped("Further failures are not listed, because the computed votes already give no quorum.", "muted"));
            return table;
        }
        addLine(table, Labels.of(words.state().absent().isEmpty() ? "Quorum after one failure" : "Quorum after one more failure",
                "column-title"));
        words.losses().forEach(loss -> addRow(table, link(loss), loss));
        if (words.losses().isEmpty()) {
            addLine(table, Labels.wrapped("No single failure in this design removes a vote."));
        }
        addLine(table, Labels.of("Simultaneous node failures", "column-title"));
        words.counts().forEach(row -> addRow(table, Labels.wrapped(row.lost()), row));
        return table;
    }

    private Hyperlink link(QuorumTable.Row loss) {
        Hyperlink name = new Hyperlink(Titles.brief(loss.kind(), loss.name()));
        name.setMnemonicParsing(false);
        name.setWrapText(true);
        name.setMinHeight(Region.USE_PREF_SIZE);
        loss.element().ifPresent(element -> name.setOnAction(event -> go.accept(element)));
        return name;
    }

    private static void addLine(GridPane table, Label line) {
        table.add(line, 0, table.getRowCount(), GridPane.REMAINING, 1);
    }

    private static void addRow(GridPane table, Labeled lost, QuorumTable.Row row) {
        Label verdict = new Label(row.quorate() ? "keeps quorum" : "loses quorum", Icons.verdict(row.quorate()));
        table.addRow(table.getRowCount(), lost, verdict, Labels.wrapped(row.reason(), "muted"));
    }

    private static VBox effect(QuorumWords.Effect effect) {
        return new VBox(Labels.of(effect.option(), "mono"), Labels.wrapped(effect.effect()));
    }
}
