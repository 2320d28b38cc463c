package org.quorate.app.mode.compare;

import atlantafx.base.controls.Spacer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;
import org.quorate.advice.Proposal;
import org.quorate.app.mode.compare.ComparedDrawings.Look;
import org.quorate.app.shell.ViewFoot;
import org.quorate.app.view.canvas.Lens;
import org.quorate.app.view.canvas.ZoomButtons;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.FoldedNote;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.finding.PlanLabels;
import org.quorate.app.widget.finding.Remarks;
import org.quorate.app.widget.theme.Theme;
import org.quorate.drawing.state.Difference;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.ElementId;

/// What stands in the place of the canvas: which designs are compared, their drawings, and the script below.
final class CompareView extends BorderPane {

    /// of the height, for the drawings
    private static final double SHARE = 0.58;
    private static final double SHARE_WHERE_LOW = 0.62;
    private static final double LOW = 700;

    private final ComboBox<Version> before;
    private final ComboBox<Version> now;
    private final ComparedDrawings drawings;
    private final ZoomButtons zoom;
    private final Label same = Labels.wrapped("");
    private final VBox upper;
    private final SplitPane split;
    private final ScriptPane script;
    private final Requests requests;
    private final HBox question = new HBox();
    private final VBox details = new VBox();

    /// What the view asks for.
    ///
    /// @param choose   something was clicked in a drawing
    /// @param looked   another part of the drawings is looked at
    /// @param leave    the comparison is to end
    record Requests(Consumer<Collection<ElementId>> choose, Runnable looked, Runnable leave) {
    }

    CompareView(ObservableValue<Theme> theme, VersionChoice versions, ScriptPane script, Requests requests, PendingMark pending) {
        this.script = script;
        this.requests = requests;
        drawings = new ComparedDrawings("compare-canvas", theme, this::looked, requests.choose());
        zoom = new ZoomButtons(drawings);
        before = versions.before();
        now = versions.now();
        VBox.setVgrow(drawings, Priority.ALWAYS);
        same.setId("compare-same");
        same.setVisible(false);
        same.setManaged(false);
        same.setMaxWidth(Double.MAX_VALUE);
        same.getStyleClass().addAll("export-state", "complete");
        upper = new VBox(same, drawings, new ViewFoot(legend(), zoom));
        upper.setMinHeight(0);
        split = new SplitPane(upper, script);
        split.setOrientation(Orientation.VERTICAL);
        script.openProperty().subscribe(_ -> share());
        question.setId("compare-question");
        question.getStyleClass().addAll("notice-bar", "compare-question");
        setTop(new VBox(head(requests.leave()), question, details));
        ask(Optional.empty());
        setCenter(split);
        pending.apply(split);
        setId("compare");
        split.heightProperty().subscribe((before, now) -> {
            if (before.doubleValue() == 0 || before.doubleValue() < LOW != now.doubleValue() < LOW) {
                share();
            }
        });
    }

    private void share() {
        double share = split.getHeight() > 0 && split.getHeight() < LOW ? SHARE_WHERE_LOW : SHARE;
        split.setDividerPositions(script.openProperty().get() ? share : 1);
    }

    /// What is to be decided with the comparison.
    ///
    /// @param remarks what has to be known for it
    /// @param yes     runs when the user agrees
    record Question(String text, Remarks remarks, String verb, String icon, Runnable yes) {
    }

    /// Asks above the drawings; nothing: no longer.
    void ask(Optional<Question> asked) {
        question.setVisible(asked.isPresent());
        question.setManaged(asked.isPresent());
        details.getChildren().clear();
        // The answer applies to the two designs that the question is about.
        before.setDisable(asked.isPresent());
        now.setDisable(asked.isPresent());
        asked.ifPresent(about -> {
            List<String> visible = about.remarks().visible();
            Label text = Labels.wrapped(about.text() + (visible.isEmpty() ? "" : "\n" + String.join("\n", visible)));
            showDetails(about.remarks().details());
            text.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(text, Priority.ALWAYS);
            Button yes = Buttons.of(about.verb(), about.icon(), about.yes());
            yes.setId("compare-" + about.verb().toLowerCase(Locale.ROOT));
            yes.getStyleClass().add("accent");
            yes.setMinWidth(Region.USE_PREF_SIZE);
            Button no = Buttons.of("Cancel", requests.leave());
            no.setMinWidth(Region.USE_PREF_SIZE);
            question.getChildren().setAll(text, yes, no);
        });
    }

    private void showDetails(List<Proposal.Line> lines) {
        if (!lines.isEmpty()) {
            VBox text = new VBox(6);
            text.getChildren().addAll(PlanLabels.of(lines));
            FoldedNote note = new FoldedNote("plan-details", Icons.of("mdi2h-help-circle-outline", "unknown-icon"), text);
            note.setTitle(PlanLabels.contents(lines));
            details.getChildren().add(note);
        }
    }

    private HBox head(Runnable leave) {
        SegmentedButton looks = new SegmentedButton();
        looks.getStyleClass().add("segments");
        for (Look each : Look.values()) {
            ToggleButton button = new ToggleButton(each.title());
            button.setId("compare-" + each.name().toLowerCase(java.util.Locale.ROOT));
            button.getStyleClass().setAll("segment");
            button.setMinWidth(Region.USE_PREF_SIZE);
            button.setSelected(each == Look.OVER);
            button.setOnAction(_ -> {
                button.setSelected(true);
                drawings.use(each);
            });
            looks.getButtons().add(button);
        }
        Button out = Buttons.icon("compare-leave", "mdi2c-close", "Close comparison  Esc", leave);
        HBox head = new HBox(least(Labels.of("Before", "muted")), before, least(Labels.of("Now", "muted")), now, new Spacer(), looks, out);
        head.getStyleClass().add("compare-head");
        return head;
    }

    private static Label least(Label label) {
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }

    static FlowPane legend() {
        FlowPane legend = new FlowPane();
        legend.getStyleClass().add("compare-legend");
        for (Difference difference : List.of(Difference.ADDED, Difference.REMOVED, Difference.CHANGED, Difference.MOVED)) {
            Node sign = LineView.sign(difference);
            Label label = new Label(switch (difference) {
                case ADDED -> "added";
                case REMOVED -> "removed (at old position)";
                case CHANGED -> "changed";
                case MOVED -> "moved (old position dashed)";
            }, sign);
            legend.getChildren().add(label);
        }
        return legend;
    }

    Lens lens() {
        return drawings;
    }

    void foldScript() {
        script.openProperty().set(false);
    }

    /// The designs are being read and compared.
    void begin() {
        same.setVisible(false);
        script.withhold();
    }

    void clear() {
        same.setVisible(false);
        drawings.clear();
        script.clear();
    }

    /// @param fresh whether other designs are compared than before
    void show(Compared compared, Sides sides, boolean fresh) {
        drawings.show(compared.pictures(), sides);
        script.await(compared.comparison().keptSettings());
        boolean isSame = compared.comparison().isSame();
        same.setVisible(isSame);
        same.setManaged(isSame);
        if (isSame == split.getItems().contains(script)) {
            split.getItems().setAll(isSame ? List.of(upper) : List.of(upper, script));
            share();
        }
        same.setGraphic(compared.comparison().paperwork().isEmpty() ? Icons.verdict(true) : Icons.of("mdi2s-swap-horizontal"));
        same.setText(compared.comparison().sameness());
        if (fresh) {
            drawings.fit();
        }
    }

    private void looked() {
        zoom.update();
        requests.looked().run();
    }

    void mark(Optional<ObjectChange> change) {
        drawings.mark(change.flatMap(ObjectChange::element));
        script.mark(change);
    }
}
