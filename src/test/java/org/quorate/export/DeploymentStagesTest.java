package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Info;
import org.quorate.model.OutsideTask;
import org.quorate.model.OutsideTask.When;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Reinstatement;

class DeploymentStagesTest {

    private static Design blocking(Designs cluster, String... resources) {
        return cluster.design().withInfo(
                Info.EMPTY.withTasks(Stream.of(resources).map(name -> new OutsideTask("Prepare.", When.BETWEEN, List.of(name))).toList()));
    }

    private static List<String> resources(Design design, int stage) {
        return DeploymentStages.design(design, stage).topology().all(Resource.class).map(Resource::name).toList();
    }

    private static Designs three() {
        return Designs.cluster().nodes(2).resource("a").resource("b").resource("c");
    }

    @Test
    void mandatoryDependentsWaitToo() {
        Designs cluster = three().resource("d").order("b", "c").colocation("b", "a", "INFINITY").colocation("d", "a", "10");
        assertThat(resources(blocking(cluster, "a"), 1)).containsExactly("d");
    }

    @Test
    void aGroupGrowsWithEachStage() {
        Design design = blocking(three().resource("d").group("all", "a", "b", "c", "d"), "b", "b", "d");
        assertThat(resources(design, 1)).containsExactlyInAnyOrder("all", "a");
        assertThat(resources(design, 2)).containsExactlyInAnyOrder("all", "a", "b", "c");
        assertThat(DeploymentStages.design(design, 3).topology()).isEqualTo(design.topology());
    }

    @Test
    void aServiceWaitsForItsGuestNode() {
        Designs cluster = three().guest("vm", "guest").confine("a", "guest").location("b", "guest", "100")
                .location("c", "guest", "-INFINITY");
        assertThat(resources(blocking(cluster, "vm"), 1)).containsExactly("c");
    }

    @Test
    void anUnknownStageOrResourceIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> resources(blocking(three(), "a"), 3)).withMessageContaining("1 to 2");
        assertThatIllegalArgumentException().isThrownBy(() -> resources(blocking(three(), "typo"), 1)).withMessageContaining("typo");
    }

    @Test
    void aTaskFollowsItsResource() {
        Design design = blocking(three().group("pair", "a", "b"), "pair");
        ElementId group = design.topology().named(Resource.class, "pair").orElseThrow().id();
        assertThat(resources(Edit.rename(group, "both").apply(design), 1)).containsExactly("c");
        Design ungrouped = Edit.remove("", List.of(group)).apply(design);
        assertThat(resources(ungrouped, 1)).containsExactly("c");
        assertThat(Reinstatement.of(design, ungrouped, ungrouped).map(Design::info)).contains(design.info());
    }
}
