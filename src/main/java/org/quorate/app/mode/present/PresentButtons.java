package org.quorate.app.mode.present;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.mode.Playback;
import org.quorate.app.widget.control.Buttons;
import org.quorate.model.Scenario;

/// The buttons of a presentation. Tab reaches each, and the diagram has the keyboard again afterwards.
final class PresentButtons {

    private final Presentation presentation;
    private final Actions actions;
    private final Button play;
    private final List<Node> playback;
    private final Button whatIf;
    private final Button scenarios;
    private final Button frame;
    private final Button picture;
    private final Button samples;
    private final Button leave;
    private final ContextMenu menu = new ContextMenu();

    PresentButtons(Presentation presentation, Actions actions, List<MenuItem> sampleItems) {
        this.presentation = presentation;
        this.actions = actions;
        play = steering("play", Command.WHAT_IF_PLAY, "F5", Playback::playOrPause);
        play.getStyleClass().remove("flat");
        play.getStyleClass().add("accent");
        playback = List.of(button("start", "mdi2s-skip-backward", "Go to start  Home", () -> presentation.steer(Playback::start)),
                steering("back", Command.WHAT_IF_BACK, "Left", steps -> steps.step(-1)), play,
                steering("step", Command.WHAT_IF_STEP, "Right", steps -> steps.step(1)),
                steering("end", Command.WHAT_IF_END, "End", Playback::end));
        whatIf = running(Command.WHAT_IF_MODE);
        scenarios = button("scenarios", Command.SCENARIOS.icon().orElseThrow(), "Simulate a saved scenario", this::showScenarios);
        frame = button("frame", "mdi2f-fit-to-page-outline", "Show everything, or only what is affected", presentation::toggleFraming);
        picture = button(Command.EXPORT_PICTURE.id(), Command.EXPORT_PICTURE.icon().orElseThrow(),
                ("Save this picture as a slide  " + actions.get(Command.EXPORT_PICTURE).keyText()).strip(),
                () -> actions.run(Command.EXPORT_PICTURE));
        picture.setText("Slide…");
        picture.getStyleClass().remove("icon-button");
        samples = button("samples", "mdi2f-folder-open-outline", "Open a sample", () -> showSamples(sampleItems));
        leave = button("leave", "mdi2c-close", "Leave  Esc", presentation::leave);
    }

    List<List<Node>> rows() {
        return List.of(playback, List.of(whatIf, scenarios, frame, picture, samples, leave));
    }

    void refresh(Optional<Playback> steps) {
        playback.forEach(button -> button.setDisable(steps.filter(Playback::hasSteps).isEmpty()));
        play.setGraphic(new FontIcon(steps.filter(Playback::isPlaying).isPresent() ? "mdi2p-pause" : "mdi2p-play"));
        whatIf.setDisable(!actions.get(Command.WHAT_IF_MODE).enabledProperty().get());
        scenarios.setDisable(whatIf.isDisable() || presentation.scenarios().isEmpty());
        picture.setDisable(!actions.get(Command.EXPORT_PICTURE).enabledProperty().get());
    }

    private void showSamples(List<MenuItem> items) {
        menu.getItems().setAll(items);
        menu.show(samples, Side.TOP, 0, 0);
    }

    private void showScenarios() {
        menu.getItems().clear();
        for (Scenario scenario : presentation.scenarios()) {
            MenuItem item = new MenuItem(scenario.name());
            item.setMnemonicParsing(false);
            item.setOnAction(_ -> presentation.play(scenario));
            menu.getItems().add(item);
        }
        menu.show(scenarios, Side.TOP, 0, 0);
    }

    private Button steering(String id, Command like, String key, Consumer<Playback> action) {
        return button(id, like.icon().orElseThrow(), like.text() + "  " + key, () -> presentation.steer(action));
    }

    private Button running(Command command) {
        return button(command.id(), command.icon().orElseThrow(), (command.text() + "  " + actions.get(command).keyText()).strip(),
                () -> actions.run(command));
    }

    private Button button(String id, String icon, String says, Runnable run) {
        return Buttons.icon("present-" + id, icon, says, () -> {
            presentation.focusDiagram();
            run.run();
        });
    }
}
