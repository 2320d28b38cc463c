package org.quorate.app.widget.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import org.junit.jupiter.api.Test;
import org.quorate.app.Frames;
import org.testfx.api.FxToolkit;

class WrappedCellTest {

    @Test
    void onlyTheItemThatIsLaidOutGetsItsContent() throws Exception {
        FxToolkit.registerPrimaryStage();
        List<String> created = new ArrayList<>();
        Frames.after(() -> {
            WrappedCell<String> cell = new WrappedCell<>(item -> {
                created.add(item);
                return new Label(item);
            });
            ListView<String> list = new ListView<>();
            list.getItems().add("first");
            cell.updateListView(list);
            cell.updateIndex(0);
            list.getItems().setAll("second");
            cell.layout();

            assertThat(created).containsExactly("second");
            assertThat(((Label) cell.getGraphic()).getText()).isEqualTo("second");
        });
    }
}
