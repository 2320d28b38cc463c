package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.app.document.OwnStep;
import org.quorate.finding.UnusableFileException;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;

/// Checks which positions saving stores, and that it leaves undo intact.
@NullMarked
class SavedPictureTest {

    private static Bench fortyImportedHosts() {
        Designs designs = Designs.cluster().hosts(40).rack("r0").rack("r1").rack("r2").rack("r3");
        IntStream.rangeClosed(1, 40).forEach(i -> designs.place("host" + i, "r" + i % 4));
        Bench bench = Bench.of(Design.EMPTY);
        bench.model.session().commit(Edit.of("Import", _ -> designs.design()));
        bench.model.session().commit(Movable.move(bench.model.picture(), List.of(Designs.id("host1")), 900, 0));
        return bench;
    }

    @Test
    void importedHostsReopenWhereTheyWereShown() throws UnusableFileException {
        Bench bench = fortyImportedHosts();
        Map<BoxId, Rect> shown = bench.boxes();

        assertThat(Bench.of(bench.design()).boxes()).isNotEqualTo(shown);
        assertThat(bench.savedAndReopened().boxes()).isEqualTo(shown);
    }

    @Test
    void thePackedLayoutStoresNothing() throws UnusableFileException {
        Bench bench = Bench.ofThreeNodes();
        bench.model.session().commit(Edit.rename(bench.id(Rack.class, "rack-a"), "left"));

        assertThat(bench.savedAndReopened().design().diagram()).isEqualTo(Diagram.EMPTY);
    }

    @Test
    void theLastStepCanBeUndoneAndRedoneAfterSaving() {
        Bench bench = fortyImportedHosts();
        Design before = bench.design();
        OwnStep step = OwnStep.commit(bench.model.session(), Edit.rename(Designs.id("r0"), "left"));
        bench.model.storePositions();
        Design saved = bench.design();

        assertThat(step.takeBack()).isTrue();
        assertThat(bench.design()).isSameAs(before);
        bench.model.session().redo();
        assertThat(bench.design()).isSameAs(saved);
    }

    @Test
    void aHostDoesNotTakeADistantPositionIntoARack() throws UnusableFileException {
        Design design = Designs.cluster().hosts(1).rack("rack").design();
        Bench bench = Bench.of(design.withDiagram(new Diagram(Map.of(Designs.id("host1"), Diagram.Spot.at(3000, 0)))));

        bench.model.session().commit(Edit.put("Move", bench.get(Host.class, "host1").withPlace(Optional.of(Designs.id("rack")))));

        assertThat(bench.savedAndReopened().bounds(Designs.id("rack")).width()).isLessThan(500);
    }
}
