package org.quorate.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.services.BoxState;
import org.quorate.drawing.services.Chip;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceOptions;

class DisabledResourcesTest {

    private static Designs cluster() {
        return Designs.cluster().nodes(2).property("stonith-enabled", "false").resource("lv", "systemd:lv").resource("fs", "systemd:fs")
                .group("storage", "lv", "fs").meta("storage", "target-role", "Stopped").resource("web", "systemd:web")
                .order("storage", "web").resource("old", "systemd:old").meta("old", "target-role", "stopped").resource("up", "systemd:up");
    }

    private static Facts facts(Designs designs) {
        return Facts.of(designs.design().topology());
    }

    @Test
    void membersInheritItAndDependentsNameIt() {
        DisabledResources disabled = DisabledResources.of(facts(cluster()));

        assertThat(List.of("lv", "fs", "storage", "web", "old", "up")).filteredOn(name -> disabled.contains(name))
                .containsExactly("lv", "fs", "storage", "old");
        assertThat(disabled.neededBy("web")).contains("storage");
        assertThat(disabled.neededBy("fs")).isEmpty();
        assertThat(disabled.neededBy("up")).isEmpty();
        assertThat(disabled.whyIdle(List.of("old", "web", "up")))
                .isEqualTo("The cluster does not start up. old is disabled. web needs a disabled resource, and stays stopped.");
    }

    @Test
    void aFenceDeviceInheritsItFromItsClone() {
        Facts facts = facts(Designs.cluster().nodes(2).resource("fence", "stonith:fence_ipmilan").clone("fence-clone", "fence")
                .meta("fence-clone", "target-role", "Stopped"));

        assertThat(facts.fencing().devices()).singleElement().matches(device -> !device.enabled());
    }

    @Test
    void theServicesViewWarnsOnlyOfOneThatKeepsOthersStopped() {
        ServicesDiagram diagram = new ServicesDiagram(facts(cluster()), List.of(), ServiceOptions.WHOLE, new RowCache());

        assertThat(state(diagram, "old").condition()).isEqualTo(BoxState.Condition.DISABLED);
        assertThat(state(diagram, "storage").condition()).isEqualTo(BoxState.Condition.ROOT_CAUSE);
        assertThat(state(diagram, "web").chips()).extracting(Chip::text).containsExactly("Needs disabled storage");
    }

    @Test
    void theHardwareViewCallsThemDisabled() {
        Drawing drawing = new Drawing(Scene.of(cluster().design()), new BundledFonts());

        assertThat(drawing.list(View.at(1), LinkSet.NONE).groups()).flatExtracting(Group::shapes).filteredOn(Shape.Text.class::isInstance)
                .extracting("text").contains("disabled", "needs disabled").doesNotContain("stopped", "no node");
    }

    @Test
    @Tag("wording")
    void theCommandsCallThemDisabled(@TempDir Path folder) throws Exception {
        String file = Files.writeString(folder.resolve("design.yaml"), DesignText.write(cluster().design(), Comments.NONE)).toString();

        assertThat(Answer.to("simulate", file).out()).contains("web stays stopped", "Needs storage, which is disabled",
                "Disabled (target-role=Stopped): lv, fs, old");
        Answer sweep = Answer.to("sweep", file);
        assertThat(sweep.out().replaceAll("\\s+", " ")).contains("old Disabled", "not counted: web (needs disabled storage).",
                "Disabled, and therefore not counted: lv, fs");
    }

    private static BoxState state(ServicesDiagram diagram, String name) {
        return diagram.state(diagram.outline().graph().showing(Designs.id(name)).orElseThrow()).orElseThrow();
    }
}
