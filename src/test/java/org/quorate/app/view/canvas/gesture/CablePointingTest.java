package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.view.canvas.state.LitPaths;
import org.quorate.app.view.canvas.state.ProbeTarget;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.Linking;
import org.quorate.designfile.DesignFile;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.link.DrawnCable;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// Points at the lines of two rooms that are joined by two fibres.
class CablePointingTest {

    private Bench bench;

    @BeforeEach
    void open() throws Exception {
        bench = Bench.of(DesignFile.read(Path.of("src/test/resources/cases/window-ship/ship.yaml")).design());
    }

    private ElementId device(String name) {
        return bench.id(Switch.class, name);
    }

    private Link line(String caption) {
        return bench.lines().stream().filter(link -> link.caption().startsWith(caption)).findFirst().orElseThrow();
    }

    private List<DrawnCable> cables() {
        Scene scene = new Scene(bench.design(), bench.model.picture().facts(), bench.model.picture().arrangement(), List.of());
        return new Drawing(scene, new BundledFonts()).cables(bench.model.view());
    }

    private ProbeTarget target(double worldX, double worldY) {
        return ProbeTarget.at(bench.model, bench.model.viewport().screenX(worldX), bench.model.viewport().screenY(worldY));
    }

    private ProbeTarget target(Link line) {
        Rect longest = line.segments().stream().reduce((a, b) -> a.width() + a.height() > b.width() + b.height() ? a : b).orElseThrow();
        return target(longest.centerX(), longest.centerY());
    }

    private Offer siteLinkOffer() {
        return Linking.of(bench.design(), bench.model.picture().facts(), device("sw-1"), device("sw-4")).choices().getLast();
    }

    @Test
    void aCableLightsItsSwitchAndTheUplinksFromThere() {
        LitPaths paths = LitPaths.of(line("kvm3/port1"), cables());
        assertThat(paths.ends()).containsExactlyInAnyOrder(device("sw-3"), device("sw-1"));
        assertThat(paths.routes()).hasSize(2).contains(line("uplink from sw-3").route());
        assertThat(paths.routes().getFirst().getFirst()).isEqualTo(line("kvm3/port1").route().getFirst());
    }

    @Test
    void aSwitchLightsItsOwnCablesOnly() {
        assertThat(LitPaths.of(device("sw-1"), cables()).routes()).contains(line("kvm1/port1").route(), line("uplink from sw-3").route())
                .doesNotContain(line("kvm1/port2").route(), line("kvm3/port1").route());
    }

    @Test
    void aCableIsTheTargetInWhatIf() {
        assertThat(target(line("kvm1/port1")).cable()).contains(Part.port(bench.id(Host.class, "kvm1"), 1));
        assertThat(target(line("uplink from sw-3")).cable().map(part -> part.nameIn(bench.design().topology())))
                .contains("cable:sw-1/sw-3");
    }

    @Test
    void aSiteIsTheTargetOnlyAtItsHeader() {
        ElementId site = bench.id(Site.class, "engine");
        for (double zoom : List.of(1.0, 0.5, 0.2)) {
            bench.model.look(bench.model.viewport().zoomedTo(zoom));
            bench.lines();
            Placed placed = bench.model.seen().show(site).orElseThrow();
            Rect title = bench.model.seen().title(placed).orElse(placed.bounds());
            assertThat(target(title.x() + 12, title.y() + 8).box()).as("at %s", zoom).contains(BoxId.of(site));
            assertThat(target(placed.bounds().right() - 1, title.y() + 8).box()).as("beside the name at %s", zoom).contains(BoxId.of(site));
            assertThat(target(placed.bounds().x() + 1, placed.bounds().bottom() - 1)).as("at %s", zoom).isEqualTo(ProbeTarget.NONE);
        }
    }

    @Test
    void switchesInTwoSitesOfferASiteLinkWhoseLineFailsIt() {
        assertThat(Linking.of(bench.design(), bench.model.picture().facts(), device("sw-1"), device("sw-2")).choices()).hasSize(1);
        assertThat(siteLinkOffer().effect()).isEqualTo("A site link connects engine and bridge");

        bench.model.session().commit(siteLinkOffer().edit());

        assertThat(target(line("site link")).box()).contains(BoxId.of(bench.id(SiteLink.class, "engine-bridge")));
    }
}
