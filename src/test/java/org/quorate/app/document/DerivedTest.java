package org.quorate.app.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javafx.beans.property.SimpleBooleanProperty;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.work.LongWork;
import org.quorate.app.task.Freshness;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

class DerivedTest {

    private final DesignSession session = new DesignSession(Design.EMPTY, InstantSource.fixed(Instant.EPOCH));
    private final Deque<Runnable> background = new ArrayDeque<>();
    private final AtomicReference<String> beside = new AtomicReference<>("before");
    private final Derived<Design, String> derived = new Derived<>(
            session, design -> design, _ -> beside.get(), background::add, Runnable::run, Duration.ZERO, new SimpleBooleanProperty(true));

    @Test
    void aRunThatWasOvertakenByARefreshChangesNothing() {
        Runnable older = background.remove();
        derived.refresh();
        beside.set("after");
        background.remove().run();
        beside.set("before");
        older.run();
        assertThat(derived.value()).contains("after");
    }

    @Test
    void withoutADelayAnEditIsComputedAtOnceOrAfterWhatIsUnderWay() {
        session.commit(Edit.put("Add", new Site(ElementId.of("a"), "a", Optional.empty())));
        session.commit(Edit.put("Add", new Site(ElementId.of("b"), "b", Optional.empty())));
        assertThat(background).hasSize(1);
        background.remove().run();
        assertThat(derived.isStale()).isTrue();
        background.remove().run();
        assertThat(derived.isStale()).isFalse();
        session.commit(Edit.put("Add", new Site(ElementId.of("c"), "c", Optional.empty())));
        assertThat(background).hasSize(1);
    }

    @Test
    void anEditCancelsTheStaleComputation() {
        background.clear();
        List<Integer> steps = new ArrayList<>();
        Derived<Design, List<Boolean>> slow = new Derived<>(session, design -> design, _ -> LongWork.map("", List.of(1, 2, 3), step -> {
            if (steps.isEmpty()) {
                session.commit(Edit.put("Add", new Site(ElementId.of("a"), "a", Optional.empty())));
            }
            return steps.add(step);
        }), background::add, Runnable::run, Duration.ZERO, new SimpleBooleanProperty(true));
        background.remove().run();
        assertThat(steps).containsExactly(1);
        assertThat(slow.failure()).isEmpty();
        background.remove().run();
        assertThat(slow.value().orElseThrow()).hasSize(3);
    }

    @Test
    void aValueIsPendingAfterAnEditAndGoneWithItsDesign() {
        background.remove().run();
        session.commit(Edit.put("Add", new Site(ElementId.of("a"), "a", Optional.empty())));
        assertThat(derived.freshness().getValue()).isEqualTo(Freshness.PENDING);
        assertThat(derived.value()).contains("before");

        session.replace(Design.EMPTY, Optional.empty(), Optional.empty());
        background.remove().run();
        assertThat(derived.freshness().getValue()).isEqualTo(Freshness.ABSENT);
        assertThat(derived.value()).isEmpty();
        background.remove().run();
        assertThat(derived.freshness().getValue()).isEqualTo(Freshness.CURRENT);
    }

    @Test
    void aFailureLeavesNoOlderValue() {
        background.clear();
        Derived<Design, String> breaking = new Derived<>(session, design -> design, _ -> beside.get().strip(), background::add,
                Runnable::run, Duration.ZERO, new SimpleBooleanProperty(true));
        background.remove().run();
        beside.set(null);
        breaking.refresh();
        background.remove().run();
        assertThat(breaking.failure()).isPresent();
        assertThat(breaking.value()).isEmpty();
    }

    @Test
    void aFailureIsLoggedOnce() throws Exception {
        background.clear();
        Derived<Design, String> broken = new Derived<>(session, design -> design, _ -> {
            throw new IllegalStateException("planted");
        }, background::add, Runnable::run, Duration.ZERO, new SimpleBooleanProperty(true));
        background.remove().run();
        String text = broken.failureText().orElseThrow();
        Files.delete(Path.of(text.replaceFirst(".*Details: ", "")));

        assertThat(broken.failureText()).contains(text);
    }
}
