package org.quorate.model.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;

class HistoryTest {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private static Edit host(String name) {
        return Edit.put("Add " + name, Host.named(ElementId.of("host"), name));
    }

    private static Edit any(Design design, Random random) {
        List<Element> elements = design.topology().elements().stream().toList();
        Element element = elements.get(random.nextInt(elements.size()));
        return random.nextBoolean() ? Edit.rename(element.id(), "name" + random.nextInt()) : Edit.remove("Delete", List.of(element.id()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void editsUndoneGiveTheVerySameDesignsAndRedoneToo(long seed) {
        Random random = new Random(seed);
        History history = new History(DesignsWithEverything.room());
        List<Design> designs = new ArrayList<>(List.of(history.present()));
        for (int i = 0; i < 10; i++) {
            if (history.commit(any(history.present(), random), NOON, _ -> true)) {
                designs.add(history.present());
            }
        }
        assertThat(designs).hasSizeGreaterThan(5);
        for (Design before : designs.reversed().subList(1, designs.size())) {
            history.undo();
            assertThat(history.present()).isSameAs(before);
        }
        assertThat(history.undoLabel()).isEmpty();
        for (Design after : designs.subList(1, designs.size())) {
            history.redo();
            assertThat(history.present()).isSameAs(after);
        }
        assertThat(history.redoLabel()).isEmpty();
    }

    @Test
    void whatChangesNothingIsNoStep() {
        History history = new History(Design.EMPTY);
        history.commit(host("a"), NOON, _ -> true);
        assertThat(history.commit(host("a"), NOON, _ -> true)).isFalse();
        assertThat(history.labels()).containsExactly("Add a");
    }

    @Test
    void aNewStepDropsThoseThatWereUndone() {
        History history = new History(Design.EMPTY);
        history.commit(host("a"), NOON, _ -> true);
        history.undo();
        assertThat(history.redoLabel()).contains("Add a");
        history.commit(host("b"), NOON, _ -> true);
        assertThat(history.redoLabel()).isEmpty();
        assertThat(history.undoLabel()).contains("Add b");
    }

    @Test
    void editsWithOneKeyAreOneStepWhileTheyFollowQuickly() {
        History history = new History(Design.EMPTY);
        history.commit(host("a").merging("typing"), NOON, _ -> true);
        history.commit(host("ab").merging("typing"), NOON.plusMillis(900), _ -> true);
        history.commit(host("abc").merging("typing"), NOON.plusMillis(1800), _ -> true);
        assertThat(history.labels()).containsExactly("Add abc");
        history.commit(host("abcd").merging("other"), NOON.plusMillis(1900), _ -> true);
        history.commit(host("abcde").merging("other"), NOON.plus(Duration.ofSeconds(9)), _ -> true);
        assertThat(history.labels()).containsExactly("Add abc", "Add abcd", "Add abcde");
        history.undo();
        history.undo();
        history.undo();
        assertThat(history.present()).isSameAs(Design.EMPTY);
    }

    @Test
    void aSavedDesignIsNotMergedAwayAndUndoLeadsBackToIt() {
        History history = new History(Design.EMPTY);
        history.commit(host("a").merging("typing"), NOON, _ -> true);
        history.markSaved(history.present());
        assertThat(history.isUnsaved()).isFalse();
        history.commit(host("ab").merging("typing"), NOON, _ -> true);
        assertThat(history.isUnsaved()).isTrue();
        history.undo();
        assertThat(history.isUnsaved()).isFalse();
        history.undo();
        assertThat(history.isUnsaved()).isTrue();
    }

    @Test
    void theOldestOfAThousandStepsGoes() {
        History history = new History(Design.EMPTY);
        for (int i = 0; i <= 1000; i++) {
            history.commit(host("h" + i), NOON, _ -> true);
        }
        assertThat(history.labels()).hasSize(1000).startsWith("Add h1").endsWith("Add h1000");
    }

    @Test
    void unsavedStepsCountFromTheSave() {
        History own = new History(Design.EMPTY);
        for (String name : List.of("a", "b", "c")) {
            own.commit(Edit.put("Add " + name, Host.named(ElementId.of(name), name)), Instant.EPOCH, _ -> true);
            if (name.equals("b")) {
                own.markSaved(own.present());
            }
        }
        assertThat(own.unsavedLabels()).containsExactly("Add c");
        own.undo();
        assertThat(own.unsavedLabels()).isEmpty();
        own.undo();
        own.undo();
        assertThat(own.unsavedLabels()).containsExactly("Undo Add b", "Undo Add a");
        own.commit(Edit.put("Add d", Host.named(ElementId.of("d"), "d")), Instant.EPOCH, _ -> true);
        assertThat(own.unsavedLabels()).as("although redo leads there no more").containsExactly("Undo Add b", "Undo Add a", "Add d");
        own.markSaved(own.present());
        own.commit(Edit.put("Merge", Host.named(ElementId.of("e"), "e")), Instant.EPOCH, _ -> true);
        own.markSaved(Design.EMPTY.withInfo(Design.EMPTY.info()));
        assertThat(own.unsavedLabels()).as("with somebody else's design in the file").containsExactly("Merge");
    }
}
