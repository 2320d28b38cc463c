package org.quorate.app.panel.problems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

@ExtendWith(WindowExtension.class)
class ProblemViewTest {

    private static Row row(String message) {
        return new Row.Problem(new Finding("RES-01", Severity.ERROR, message, List.of(), List.of(), List.of()), Row.Place.ALONE);
    }

    @Test
    void aRowThatLooksAsBeforeIsKeptAndActsForTheNewestCheck() {
        List<Row> remedied = new ArrayList<>();
        ProblemView view = new ProblemView(new ProblemView.Acts(_ -> {
        }, remedied::add, _ -> Optional.empty(), _ -> Optional.empty()));
        VBox first = view.of(row("It is so."));
        Row newest = row("It is so.");

        assertThat(view.of(newest)).isSameAs(first);
        ((Hyperlink) first.lookup(".fix-link")).fire();

        assertThat(remedied).singleElement().isSameAs(newest);
        assertThat(view.of(row("It is otherwise."))).isNotSameAs(first);
    }

    @Test
    void aSingleLinkIsFixedInTheDialogForCables() {
        Design design = Designs.cluster().hosts(2).addresses("node1", "10.0.0.1").addresses("node2", "10.0.0.2").design();

        assertThat(new Checker(RuleCatalogue.standard()).check(design, Facts.of(design.topology()), "NET-05"::equals).findings())
                .map(RemedyPart::command).containsExactly(Optional.of(Command.CABLE));
    }
}
