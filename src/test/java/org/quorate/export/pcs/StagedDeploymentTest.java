package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.OnlineCib;
import org.quorate.RealTool;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.export.DeploymentStages;
import org.quorate.export.ExportOptions;
import org.quorate.model.Design;
import org.quorate.model.Info;
import org.quorate.model.OutsideTask;

/// Applies the stages of a blueprint to one CIB file with the real pcs.
class StagedDeploymentTest {

    @TempDir
    Path folder;

    @Test
    void lockingThenStorageThenGuests() throws IOException {
        RealTool.require("pcs");
        Blueprints all = Blueprints.load(List.of());
        Design design = all.combine(all.named(Blueprint.Kind.WORKLOAD, "gfs2-kvm-guests"), Optional.empty())
                .create(Map.of("nodes", "kvm1 kvm2", "guests", "guest1", "distribution", "debian-12")).design();

        assertThat(apply(design, 1).exit()).isZero();
        assertThat(started()).containsExactlyInAnyOrder("dlm", "lvmlockd");
        assertThat(apply(design, 2).exit()).isZero();
        assertThat(started()).containsExactlyInAnyOrder("dlm", "lvmlockd", "shared-volume", "shared-fs");
        assertThat(started("--op-inject", "shared-volume:0_start_0@kvm1=6")).as("the volume cannot start")
                .containsExactlyInAnyOrder("dlm", "lvmlockd");
        OfflineBuild.assertBuilds(design, script(design, 3), folder);

        assertThat(apply(design, 1).exit()).as("an earlier stage removes nothing without approval").isOne();
        assertThat(started()).contains("shared-fs", "vm-guest1", "guest1");
    }

    @Test
    void aSkippedStageGetsAWarning() {
        RealTool.require("pcs");
        Designs cluster = Designs.cluster().nodes(2).property("stonith-enabled", "false").resource("a").resource("b").resource("c");
        Design design = cluster.design().withInfo(Info.EMPTY
                .withTasks(Stream.of("b", "c").map(name -> OutsideTask.before("Prepare.").withBlocks(List.of(name))).toList()));
        String whole = new PcsExporter().export(design, ExportOptions.DEFAULT).text();

        assertThat(plan(whole)).contains("WARNING: Stage 1 is not deployed, and b", "--stage 1");
        assertThat(apply(design, 1).said()).doesNotContain("not deployed");
        assertThat(plan(whole)).contains("WARNING: Stage 2 is not deployed, and c");
        assertThat(plan(script(design, 2))).contains("Code of this plan").doesNotContain("not deployed");
    }

    private String plan(String script) {
        return new ScriptRun(folder, script).run(Map.of(), "--offline", "cib.xml", "--plan").said();
    }

    private static String script(Design design, int stage) {
        return new PcsExporter().export(DeploymentStages.design(design, stage), ExportOptions.DEFAULT).text();
    }

    private RealTool.Outcome apply(Design design, int stage) {
        return new ScriptRun(folder, script(design, stage)).run(Map.of("SECRET_BMC_PASSWORD", "of bmc-password"), "--offline", "cib.xml");
    }

    /// Returns the resources, except fence devices, that Pacemaker's scheduler starts.
    private List<String> started(String... events) throws IOException {
        Files.writeString(folder.resolve("online.xml"), OnlineCib.of(Files.readString(folder.resolve("cib.xml"))));
        String[] arguments = Stream.concat(Stream.of("--run", "-x", "online.xml"), Stream.of(events)).toArray(String[]::new);
        return Pattern.compile("\\* Start +(?!fence-)([\\w-]+)").matcher(RealTool.require("crm_simulate").run(folder, arguments).said())
                .results().map(found -> found.group(1)).distinct().toList();
    }
}
