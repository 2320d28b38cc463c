package org.quorate.app.view.goals.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.Tasks;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.SharedStorage;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.search.WeakDesigns;

@ExtendWith(WindowExtension.class)
class RemedyPaneTest {

    private final Design design = WeakDesigns.requiring(WeakDesigns.read("san-one-switch"), FailureKind.STORAGE);
    private final DesignSession session = new DesignSession(design, InstantSource.system());
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final Tasks tasks = new Tasks(background::add, Runnable::run);
    private final List<Edit> previewed = new ArrayList<>();

    private RemedyPane show() {
        RemedyPane pane = new RemedyPane(session, tasks, _ -> new Checker(RuleCatalogue.standard()), (edit, _) -> previewed.add(edit));
        GoalMatrix matrix = WeakDesigns.matrix(design);
        pane.show(matrix, matrix.cell("shop", FailureKind.STORAGE).orElseThrow());
        return pane;
    }

    private String tasksOfPreview() {
        assertThat(previewed).hasSize(1);
        return previewed.getFirst().apply(session.design()).info().tasks().toString();
    }

    private void fire(RemedyPane pane, String id) {
        ((Button) pane.lookup(id)).fire();
        Optional.ofNullable(background.poll()).ifPresent(Runnable::run);
    }

    @Test
    void aCancelledSearchCanBeRepeatedAndAnOutdatedResultIsNotPreviewed(TestWindow window) {
        window.interact(() -> {
            RemedyPane pane = show();
            fire(pane, "#goal-fix-cancel");
            assertThat(pane.lookup("#goal-fix-preview")).isNull();

            fire(pane, "#goal-fix-search");
            session.commit(Edit.rename(design.topology().named(SharedStorage.class, "array").orElseThrow().id(), "vault"));
            fire(pane, "#goal-fix-preview");
            assertThat(previewed).isEmpty();

            fire(pane, "#goal-fix-preview");
            assertThat(tasksOfPreview()).contains("Mirror", "vault");
        });
    }

    @Test
    void aSearchThatIsCancelledInTheStatusBarCanBeRepeated(TestWindow window) {
        window.interact(() -> {
            RemedyPane pane = show();
            tasks.running().getFirst().cancelByUser();
            assertThat(pane.lookup("#goal-fix-search")).isNotNull();
        });
    }

    @Test
    void undoShowsTheEarlierResultWithoutASearch(TestWindow window) {
        window.interact(() -> {
            RemedyPane pane = show();
            background.remove().run();
            session.commit(Edit.rename(design.topology().named(SharedStorage.class, "array").orElseThrow().id(), "vault"));
            fire(pane, "#goal-fix-preview");
            session.undo();
            ((Button) pane.lookup("#goal-fix-preview")).fire();
            assertThat(background).isEmpty();

            fire(pane, "#goal-fix-preview");
            assertThat(tasksOfPreview()).contains("Mirror").doesNotContain("vault");
        });
    }

    @Test
    void aPlanAsksFirstForTheFactsThatItDependsOn(TestWindow window) {
        Design rooms = WeakDesigns.read("witness-in-room");
        GoalMatrix matrix = WeakDesigns.matrix(rooms);
        window.interact(() -> {
            RemedyPane pane = new RemedyPane(new DesignSession(rooms, InstantSource.system()), tasks,
                    _ -> new Checker(RuleCatalogue.standard()), (edit, _) -> previewed.add(edit));
            pane.askWith(facts -> facts.stream().<Node>map(each -> new Label(each.fact().label())).toList());
            pane.show(matrix, matrix.cell("pacs", FailureKind.SITE).orElseThrow());
            background.remove().run();
            assertThat(pane.lookupAll("#goal-fix-questions .label")).extracting(label -> ((Label) label).getText())
                    .contains("switches");
            fire(pane, "#goal-fix-preview");
            assertThat(previewed).extracting(Edit::label).singleElement().asString().contains("witness to gatehouse");
        });
    }
}
