package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.View;
import org.quorate.model.ElementId;

class PictureSelectionTest {

    private static final Drawing DRAWING = new Drawing(Scene.of(CabledDesigns.design("mirrored-rooms")), new BundledFonts());

    private static DisplayList picture(String... selected) {
        return HardwarePicture.selected(DRAWING, View.at(1), LinkSet.NONE, Stream.of(selected).map(ElementId::of).toList());
    }

    @Test
    void aHostKeepsItsCablesAndSwitchesButNoOtherCables() {
        DisplayList picture = picture("n1");

        assertThat(picture.groups()).extracting(Group::name).contains("switch san-a", "cables of san-a", "n1/port3 on san to san-a")
                .noneMatch(name -> name.contains("array-a") || name.contains("san-b"));
        assertThat(picture.bounds().bottom()).as("the trunk ends at the host")
                .isEqualTo(DRAWING.scene().arrangement().bounds(ElementId.of("n1")).orElseThrow().bottom());
    }

    @Test
    void twoSitesKeepTheLinksBetweenThem() {
        assertThat(picture("room-a", "room-b").groups()).extracting(Group::name).contains("site link fibre", "site link fibre to room-a",
                "uplink from san-b to san-a");
        assertThat(picture("room-a").groups()).extracting(Group::name).noneMatch(name -> name.contains("fibre") || name.contains("uplink"));
    }
}
