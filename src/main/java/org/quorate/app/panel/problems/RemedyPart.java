package org.quorate.app.panel.problems;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.advice.Advice;
import org.quorate.advice.Plan;
import org.quorate.app.action.Command;
import org.quorate.app.action.KeyNames;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.finding.PlanLabels;
import org.quorate.app.widget.finding.Severities;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingTarget;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.text.Count;
import org.quorate.text.Markdown;

/// The remedies of a finding, each with what it changes and what goes and comes with it. One that brings something new is offered last.
final class RemedyPart extends VBox {

    private static final double APPLY_ANYWAY_WIDTH = 130;
    private static final int LINES = 8;
    private static final List<Trait> FENCING =
            List.of(Trait.NO_FENCE_DEVICE, Trait.UNCOVERED_NODE, Trait.FENCING_METHOD, Trait.INEFFECTIVE_DEVICE, Trait.WRONG_TARGET);

    private final Consumer<Fix> apply;
    /// those of all remedies, one over the other, so that a choice changes no height and moves nothing
    private final StackPane effects = new StackPane();
    private final Button button = Buttons.of("Apply", "mdi2c-check", this::apply);
    private Optional<Fix> chosen = Optional.empty();
    private final Optional<Button> dialog;
    private final boolean isBeyondGoals;
    private boolean wantsFocus;

    /// @param apply   applies a remedy
    /// @param inspect gives the keyboard to the finding's object in the inspector
    /// @param run     runs a command of the window
    RemedyPart(Judged judged, Finding finding, Consumer<Fix> apply, Runnable inspect, Consumer<Command> run) {
        this.apply = apply;
        isBeyondGoals = finding.has(Trait.BEYOND_GOALS);
        getStyleClass().addAll("finding-part", "finding-choice");
        effects.setAlignment(Pos.TOP_LEFT);
        button.setId("apply-remedy");
        dialog = command(finding).map(command -> Buttons.of(label(command), () -> run.accept(command)));
        dialog.ifPresent(open -> open.setId("open-fix-dialog"));
        if (finding.has(Trait.ADVISED)) {
            getChildren().addAll(Labels.wrapped("Advice", "strong"), Labels.of("Simulating changes…", "muted"));
        } else if (finding.fixes().isEmpty()) {
            Button show = dialog.orElseGet(() -> Buttons.of("Edit in inspector", "mdi2t-tune", inspect));
            getChildren().addAll(Labels.wrapped("Manual fix", "strong"), Labels.wrapped(judged.checker().rules().page(finding.rule())
                    .map(page -> page.fix(finding)).map(Markdown::plain).orElse("This finding has no automatic fix.")), show);
        } else {
            getChildren().addAll(
                    Labels.wrapped(finding.fixes().size() == 1 ? "Fix: " + finding.fixes().getFirst().label() : "Fixes", "strong"),
                    Labels.of("Checking the effect…", "muted"));
        }
    }

    void show(Plan plan) {
        getChildren().setAll(Labels.wrapped("Advice", "strong"));
        if (isBeyondGoals) {
            getChildren().add(Labels.wrapped(Advice.BEYOND_GOALS));
        }
        getChildren()
                .addAll(plan.proposals().isEmpty() ? List.of(Labels.wrapped("No simulated failure needs a change.")) : PlanLabels.of(plan));
        HBox buttons = new HBox();
        buttons.getStyleClass().add("card-buttons");
        chosen = plan.edit().map(edit -> new Fix(edit.label(), edit, true));
        if (chosen.isPresent()) {
            button.setText(plan.isUnsafe() ? "Apply anyway" : "Apply");
            buttons.getChildren().addAll(button, Labels.of(KeyNames.of(Command.APPLY_FIX), "muted"));
        }
        dialog.ifPresent(buttons.getChildren()::add);
        getChildren().add(buttons);
    }

    /// The command that mends a finding after a few questions, which a rule cannot ask.
    static Optional<Command> command(Finding finding) {
        if (finding.counterexample().isPresent()) {
            return Optional.of(Command.VIEW_GOALS);
        }
        if (finding.has(Trait.SINGLE_LINK)) {
            return Optional.of(Command.CABLE);
        }
        return FENCING.stream().anyMatch(finding::has) && !finding.has(Trait.FENCE_RACE) ? Optional.of(Command.FENCE_ALL)
                : Optional.of(Command.NUMBER_ADDRESSES).filter(_ -> finding.has(Trait.NEEDS_ADDRESSES));
    }

    static String label(Command command) {
        return command == Command.VIEW_GOALS ? "Show in Goals" : command.text();
    }

    /// The setting or the component of its object at which the inspector is opened.
    static String field(Finding finding) {
        return finding.target().option().map(option -> option.equals(FindingTarget.OPERATION) ? "operationSet" : option)
                .orElse("instanceAttributes");
    }

    /// Shows what was found by trying.
    void show(List<Trial> trials) {
        if (trials.isEmpty()) {
            return;
        }
        boolean asks = trials.stream().anyMatch(trial -> trial.fix().choice());
        getChildren().clear();
        getChildren().add(Labels.wrapped(trials.size() == 1 ? "Fix: " + trials.getFirst().label()
                : asks ? "Choose a fix" : "Fixes", "strong"));
        ToggleGroup group = new ToggleGroup();
        if (trials.size() > 1) {
            trials.forEach(trial -> getChildren().add(choice(trial, group)));
        }
        HBox buttons = new HBox(button, Labels.of(KeyNames.of(Command.APPLY_FIX), "muted"));
        dialog.ifPresent(buttons.getChildren()::add);
        buttons.getStyleClass().add("card-buttons");
        effects.getChildren().setAll(Labels.wrapped("Select a fix to preview its changes.", "muted"));
        // The button keeps its size when its text changes.
        button.setMinWidth(trials.stream().anyMatch(trial -> !trial.prices().isEmpty()) ? APPLY_ANYWAY_WIDTH : USE_COMPUTED_SIZE);
        trials.forEach(trial -> effects.getChildren().add(effectsOf(trial)));
        // below the longest of several remedies the button would often be out of view
        getChildren().addAll(trials.size() == 1 ? List.of(effects, buttons) : List.of(buttons, effects));
        choose(Optional.empty());
        if (trials.size() == 1 || trials.getFirst().isPlain()) {
            choose(Optional.of(trials.getFirst()));
            group.getToggles().stream().findFirst().ifPresent(group::selectToggle);
        }
        if (wantsFocus) {
            focusChoices();
        }
    }

    /// Gives the keyboard to the first remedy, or to the button of the only one, as soon as they have been tried.
    void focusChoices() {
        wantsFocus = true;
        getChildren().stream().filter(RadioButton.class::isInstance).findFirst().orElse(button).requestFocus();
    }

    private RadioButton choice(Trial trial, ToggleGroup group) {
        RadioButton choice = new RadioButton(trial.label());
        choice.setMnemonicParsing(false);
        choice.setWrapText(true);
        choice.setMinHeight(USE_PREF_SIZE);
        choice.setToggleGroup(group);
        // the arrow keys select without an action
        choice.selectedProperty().subscribe((_, selected) -> {
            if (selected) {
                choose(Optional.of(trial));
            }
        });
        return choice;
    }

    private void choose(Optional<Trial> trial) {
        chosen = trial.map(Trial::fix);
        effects.getChildren().forEach(each -> each.setVisible(each.getUserData() == trial.orElse(null)));
        button.setDisable(trial.isEmpty());
        button.setText(trial.filter(each -> !each.prices().isEmpty()).isPresent() ? "Apply anyway" : "Apply");
        button.getStyleClass().remove("accent");
        trial.filter(Trial::isHarmless).ifPresent(_ -> button.getStyleClass().add("accent"));
    }

    private static VBox effectsOf(Trial trial) {
        VBox effects = new VBox();
        effects.getStyleClass().add("remedy-effects");
        effects.setUserData(trial);
        VBox lines = new VBox();
        lines.getStyleClass().add("changed-lines");
        trial.lines().stream().limit(LINES).forEach(line -> lines.getChildren().add(line(line)));
        if (trial.lines().size() > LINES) {
            lines.getChildren().add(Labels.of("and %s".formatted(Count.of(trial.lines().size() - LINES, "more line")), "muted"));
        }
        trial.prices().forEach(price -> effects.getChildren().add(sign(Severities.icon(Severity.ERROR, 15), price.line())));
        effects.getChildren().addAll(lines,
                sign(Icons.of("mdi2c-check-circle", "ok-icon"), trial.losses() + (trial.isHarmless() ? " No new findings." : "")));
        if (!trial.come().isEmpty()) {
            effects.getChildren()
                    .add(sign(Severities.icon(trial.come().stream().map(Finding::severity).min(Severity::compareTo).orElseThrow(), 15),
                            trial.gains()));
            List<Finding> priced = trial.prices().stream().flatMap(price -> price.finding().stream()).toList();
            trial.come().stream().filter(finding -> !priced.contains(finding)).limit(2)
                    .forEach(finding -> effects.getChildren().add(Labels.wrapped(finding.message(), "muted")));
        }
        return effects;
    }

    private static HBox line(ChangedLines.Line line) {
        HBox row = new HBox(Icons.of(line.added() ? "mdi2p-plus-box" : "mdi2m-minus-box", line.added() ? "ok-icon" : "error-icon"),
                Labels.wrapped(line.owner() + "  " + line.text(), "mono"));
        row.getStyleClass().add("changed-line");
        row.setAccessibleText((line.added() ? "new: " : "old: ") + line.owner() + " " + line.text());
        return row;
    }

    private static HBox sign(Node icon, String text) {
        HBox row = new HBox(icon, Labels.wrapped(text));
        row.getStyleClass().add("changed-line");
        return row;
    }

    /// Whether one is chosen that can be applied.
    boolean isChosen() {
        return chosen.isPresent();
    }

    /// Applies the chosen one.
    void apply() {
        chosen.ifPresent(apply);
    }
}
