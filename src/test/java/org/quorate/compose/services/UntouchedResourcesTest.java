package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.CorpusDesigns;
import org.quorate.analysis.Facts;
import org.quorate.compose.drop.Room;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// Choosing the present value of any control of the resource inspector changes nothing, and no edit touches a constraint without a row.
class UntouchedResourcesTest {

    @Test
    void inTheSamples() throws IOException {
        assertThat(CorpusDesigns.samples().mapToInt(entry -> check(entry.getKey(), entry.getValue())).sum()).isGreaterThan(300);
    }

    @Test
    @Tag("corpus")
    void inTheCorpus() throws IOException {
        IntSummaryStatistics controls =
                CorpusDesigns.corpus().mapToInt(entry -> check(entry.getKey(), entry.getValue())).summaryStatistics();

        Files.writeString(Path.of("target", "corpus-controls.txt"),
                "%d controls in %d CIBs%n".formatted(controls.getSum(), controls.getCount()));
        assertThat(controls.getSum()).isPositive();
    }

    /// Selects each resource, then all.
    ///
    /// @return the number of controls
    private static int check(String file, Design design) {
        Facts facts = Room.facts(design);
        List<ElementId> ids = design.topology().all(Resource.class).map(Resource::id)
                .filter(id -> ResourceSelection.of(design, facts, List.of(id)).isPresent()).toList();
        return Stream.concat(ids.stream().map(List::of), Stream.of(ids)).flatMap(some -> ResourceSelection.of(design, facts, some).stream())
                .mapToInt(selection -> check(file + ": " + selection.title(), design, selection)).sum();
    }

    private static int check(String where, Design design, ResourceSelection selection) {
        TypeChoice type = new TypeChoice(selection);
        AllowedNodes nodes = new AllowedNodes(selection);
        ResourceStorage storage = new ResourceStorage(selection);
        List<Setting> settings = new ArrayList<>(type.options());
        for (ConstraintList<?> list : List.of(nodes, new ColocatedWith(selection), new StartsAfter(selection))) {
            list.rows().forEach(row -> settings.addAll(row.settings()));
            assertThat(list.advice()).as(where).allMatch(advice -> !advice.text().isBlank());
            List<Element> others = list.others().stream().map(other -> design.topology().find(other.id()).orElseThrow()).toList();
            if (!others.isEmpty()) {
                Edit edit = list.rows().stream().limit(1).map(ConstraintList.Row::removal)
                        .reduce(list.add(list.candidates().stream().limit(1).toList()), Edit::then);
                assertThat(others).as(where).allMatch(isIn(edit.apply(design)));
            }
        }
        List<Edit> edits = new ArrayList<>();
        // writing() skips the shortcut of change(), so the edit itself must keep each spelling and default
        settings.forEach(setting -> setting.value().map(setting.writing()).ifPresent(edits::add));
        type.value().filter(_ -> type.applies()).ifPresent(value -> edits.add(type.change(value).edit()));
        nodes.only().map(nodes::restrict).ifPresent(edits::add);
        if (storage.applies()) {
            storage.volume().ifPresent(volume -> edits.add(storage.use(volume, Optional.empty())));
        }
        edits.forEach(edit -> assertThat(edit.apply(design).equals(design)).as("%s: %s", where, edit.label()).isTrue());
        return edits.size();
    }

    private static Predicate<Element> isIn(Design design) {
        return element -> design.topology().find(element.id()).equals(Optional.of(element));
    }
}
