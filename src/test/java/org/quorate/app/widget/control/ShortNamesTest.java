package org.quorate.app.widget.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

@ExtendWith(WindowExtension.class)
class ShortNamesTest {

    private static final String LONG = "overcloud-production-datacenter-frankfurt-availability-zone-novacompute-";

    private static List<String> shown(TestWindow window, String query) {
        return window.lookup(query).queryAllAs(Label.class).stream().filter(label -> label.getText().startsWith(LONG))
                .map(label -> ((Text) label.lookup(".text")).getText()).toList();
    }

    @Test
    void tablesAndTheOutlineShowThePartThatDiffers(TestWindow window) throws Exception {
        window.open(Designs.cluster().nodes(2).remote(LONG + "0").remote(LONG + "1").design());
        window.run(Command.VIEW_TABLE);
        window.openPanel("outline");
        window.select(Designs.id(LONG + "0"));
        window.settle();

        for (String query : List.of(".grid-value", ".outline-line > .label")) {
            assertThat(shown(window, query)).as(query).allMatch(text -> text.contains("…")).anyMatch(text -> text.contains("0"))
                    .anyMatch(text -> text.contains("1"));
        }
    }
}
