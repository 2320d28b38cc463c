package org.quorate.app.widget.control;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.app.widget.theme.Theme;
import org.quorate.app.widget.theme.Themes;
import org.quorate.drawing.shape.Token;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

@ExtendWith(ApplicationExtension.class)
class ControlsTest {

    private Stage stage;
    private Button button;
    private TextField field;

    @Start
    private void start(Stage shown) {
        stage = shown;
        button = Buttons.of("Set two_node", () -> Cards.show(button, Labels.of("What it does", "card-words")));
        field = Fields.search("find", "Filter");
        Scene scene = new Scene(new VBox(200, field, button), 300, 300);
        new Themes(Theme.DARK).dress(scene);
        Stages.show(stage, scene);
    }

    @AfterEach
    void hide() {
        Frames.after(stage::hide);
    }

    @Test
    void anUnderscoreInAButtonIsShown(FxRobot robot) {
        assertThat(robot.from(button).lookup(".text").queryText().getText()).isEqualTo("Set two_node");
    }

    @Test
    void aSearchFieldIsEmptiedByItsButton(FxRobot robot) {
        robot.clickOn(field).write("node");
        Frames.pass();
        robot.clickOn(robot.from(field).lookup(".clear-button").queryAs(Node.class));
        assertThat(field.getText()).isEmpty();
    }

    @Test
    void aCardHasTheColoursOfTheThemeAndGoesWithTheNextClick(FxRobot robot) throws Exception {
        robot.clickOn(button);
        Frames.pass();
        Label words = robot.lookup(".card-words").queryAs(Label.class);
        assertThat(words.getTextFill())
                .isEqualTo(Color.web(Theme.DARK.palette().color(Token.INK).hex()));
        robot.clickOn(field);
        Frames.until(() -> !words.getScene().getWindow().isShowing());
    }
}
