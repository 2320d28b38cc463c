package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.CabledDesigns;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// Checks how the Hardware view draws cut flows, and the keys of format 4.
class PathDrawingTest {

    private static final TextMeasure FONTS = new BundledFonts();
    private static final Design ROOMS = CabledDesigns.design("mirrored-rooms");
    private static final Scene SCENE = Scene.of(ROOMS);

    private static Standings after(Design design, String... events) {
        return StandingsReading.at(Scene.of(design).arrangement(), CabledDesigns.after(design, events));
    }

    private static Stream<String> ends(Standings standings) {
        return standings.cuts().stream().map(cut -> cut.stops().getLast().element().value());
    }

    @Test
    void aCutFlowEndsAtTheFailedPart() {
        assertThat(ends(after(ROOMS, "san-a"))).containsOnly("san-a");
        assertThat(ends(after(ROOMS, "fibre"))).containsOnly("fibre");
        assertThat(ends(after(ROOMS, "array-a", "san-b"))).containsOnly("array-a", "san-b");
    }

    @Test
    void aFlowWithAnAlternativeIsNotDrawn() {
        assertThat(after(ROOMS, "array-a").cuts()).isEmpty();
        assertThat(after(CabledDesigns.design("base"), "sw0").cuts()).isEmpty();
    }

    @Test
    void aServiceIsDownUntilItsSwitchReturns() {
        BoxId app = SCENE.arrangement().show(ROOMS.topology().named(Primitive.class, "app").orElseThrow().id()).orElseThrow().id();

        assertThat(after(ROOMS, "san-a").of(app).map(Standing::state)).contains(Standing.State.UNAVAILABLE);
        assertThat(after(ROOMS, "san-a", "return:san-a").of(app)).isEmpty();
    }

    @Test
    void aFailedSwitchMarksOnlyTheBarInItsSite() {
        assertThat(after(ROOMS, "san-b").states().keySet()).map(bar -> SCENE.arrangement().find(bar).orElseThrow().parent())
                .containsExactly(BoxId.of(ElementId.of("room-b")));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.4, 0.7, 1})
    void theReasonCoversNoObject(double zoom) {
        Standings standings = after(ROOMS, "san-a");
        DisplayList list = new Drawing(SCENE, FONTS, new Prospect(standings, Optional.empty())).list(View.at(zoom), LinkSet.NONE);
        Rect card = list.groups().stream().filter(group -> group.name().equals(standings.cuts().getFirst().reason())).findFirst()
                .orElseThrow().bounds();

        assertThat(SCENE.seen(list.view()).in(card)).noneMatch(box -> Captions.layer(box.kind()) == Group.Layer.ELEMENTS);
    }

    @Test
    void mirrorsServersUplinksAndParallelLinksAreVisible() {
        Design design = CabledDesigns.design("mirrored-rooms", "  storage:", "  storage:\n    - {name: target, place: n2}");
        Drawing drawing = new Drawing(Scene.of(design), FONTS);
        List<Link> links = drawing.lines(View.at(1), LinkSet.all());

        assertThat(drawing.list(View.at(1), LinkSet.NONE).groups().stream().flatMap(group -> group.shapes().stream())
                .map(shape -> shape instanceof Shape.Text text ? text.text() : "").collect(Collectors.joining(" ")))
                .contains("storage on n2", "mirror of array-a", "mirrored", "san-b → san-a");
        assertThat(links).map(Link::caption).contains("array-a is mirrored on array-b", "target is served by n2");
        assertThat(links).filteredOn(link -> link.kind() == LinkKind.SITES).map(Link::route).hasSize(2).doesNotHaveDuplicates();
    }
}
