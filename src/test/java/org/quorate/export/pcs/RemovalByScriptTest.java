package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.RandomShop;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.cib.CibExporter;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;

/// The guarded script removes a resource only when that has stopped, and whatever run follows an interrupted one finishes.
class RemovalByScriptTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void writeTheHelper() throws IOException {
        RealTool.require("crm_diff");
        RunnerFiles.copyPythonTo(folder);
    }

    private void write(String file, Design design) throws IOException {
        Files.writeString(folder.resolve(file), new CibExporter().export(design, ExportOptions.DEFAULT).text());
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("quorate.removals", 2));
    }

    /// The next run is one of the same design, of the former one, or of a third.
    @ParameterizedTest
    @MethodSource("seeds")
    void theRunAfterAnInterruptedOneFinishes(int seed) throws IOException {
        write("first.xml", RandomShop.of(seed));
        write("second.xml", RandomShop.of(seed + 1000));
        write("third.xml", RandomShop.of(seed + 2000));

        assertThat(List.of("second.xml", "first.xml", "third.xml")).allSatisfy(this::assertReached);
    }

    @Test
    void alsoWhereAGroupLosesOneMemberAfterTheOther() throws IOException {
        write("first.xml", Designs.cluster().nodes(1).resource("a").resource("b").resource("c").group("all", "a", "b", "c").design());
        write("second.xml", Designs.cluster().nodes(1).resource("a").resource("b").group("all", "a", "b").design());
        write("third.xml", Designs.cluster().nodes(1).resource("a").group("all", "a").design());

        assertThat(List.of("second.xml", "first.xml", "third.xml")).allSatisfy(this::assertReached);
    }

    private void assertReached(String file) {
        Outcome outcome =
                RealTool.require("bash").run(folder, Path.of("src/test/resources/export/pcs/removal.bash").toAbsolutePath().toString(),
                        file);

        assertThat(outcome.said()).as(file).isEqualTo("Nothing to do: the configuration is as designed.\n");
    }

    /// What the plan says of a cluster that runs as one design has it; then the actions of the first push.
    private String foreseen(Designs before, Designs after) throws IOException {
        write("first.xml", before.property("stonith-enabled", "false").design());
        write("second.xml", after.property("stonith-enabled", "false").design());
        Outcome outcome = RealTool.require("bash").run(folder, "-ec", """
                PATH=$PATH:/usr/sbin
                crm_simulate -x first.xml -q 1 -u node1 -S -O running.xml >/dev/null
                python3 helper.py finish running.xml second.xml 0
                python3 helper.py predict running.xml second.xml leaving.xml | sed -E 's/ +\\(.*//; s/ +/ /g' | paste -sd,
                python3 helper.py leaving running.xml second.xml leaving.xml
                crm_simulate -R -x leaving.xml -G graph.xml >/dev/null
                cat graph.xml""");
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return outcome.output();
    }

    @Test
    void whatGoesStopsWithTheTimeoutThatItHasNow() throws IOException {
        String said = foreseen(
                Designs.cluster().nodes(1).cluster(each -> each.withOperationDefaults(List.of(NvSet.of(Nv.of("timeout", "90s")))))
                        .resource("web").resource("slow"),
                Designs.cluster().nodes(1).resource("web"));

        assertThat(said).startsWith(" > Stop slow\n").contains("slow_stop_0", "timeout=\"90000\"").doesNotContain("timeout=\"20000\"");
    }

    @Test
    void whatIsRenamedIsNotProbedOrStartedBeforeItHasStopped() throws IOException {
        String said = foreseen(
                Designs.cluster().nodes(1).resource("ip").meta("ip", "target-role", "Started").resource("db").group("all", "ip", "db"),
                Designs.cluster().nodes(1).resource("vip").resource("db").group("all", "vip", "db"));

        assertThat(said).startsWith(" > Stop ip, > Stop db, > Start vip, > Start db\n").doesNotContain("vip_");
    }

    @Test
    void whatIsEnabledAfterAnInterruptionIsStoppedAgainAndAnOperatorsSwitchStays() throws IOException {
        write("first.xml", Designs.cluster().nodes(1).resource("old").design());
        write("second.xml", Designs.cluster().nodes(1).design());

        Outcome outcome = RealTool.require("bash").run(folder, "-ec", """
                PATH=$PATH:/usr/sbin
                python3 helper.py leaving first.xml second.xml live.xml
                pcs -f live.xml resource enable old
                python3 helper.py leaving live.xml second.xml again.xml
                CIB_file=again.xml crm_resource -r old --meta -g target-role
                pcs -f live.xml resource disable old
                python3 helper.py finish live.xml first.xml 0""");

        assertThat(outcome.said()).isEqualTo("Stopped\n  = old: target-role=Stopped was set manually and is kept\n");
    }

    @Test
    void whatRunsIsNotRemoved() throws IOException {
        Files.writeString(folder.resolve("state.xml"), """
                <crm_mon><resources><resource id="free" active="true" managed="false"/><resource id="off" active="false" managed="false"/>
                <clone id="c"><resource id="many:1" active="true" managed="true"/></clone>
                <bundle id="box"><replica><resource id="box-podman-0" active="true" managed="false"/></replica></bundle>
                <resource id="stays" active="true" managed="false"/></resources></crm_mon>""");
        RealTool python = RealTool.require("python3");

        assertThat(python.run(folder, "helper.py", "managed", "state.xml", "free off many box").error())
                .isEqualTo("box free\n");
        assertThat(python.run(folder, "helper.py", "inactive", "state.xml", "free off many").error()).isEqualTo("free many\n");
        assertThat(python.run(folder, "helper.py", "managed", "state.xml", "off many").exit()).isZero();
        assertThat(python.run(folder, "helper.py", "inactive", "state.xml", "off").exit()).isZero();
    }

    @Test
    void theStopOfAnInterruptedRunIsNoValueThatIsLost() throws IOException {
        write("first.xml", Designs.cluster().nodes(1).resource("old").design());
        write("second.xml", Designs.cluster().nodes(1).design());

        Outcome outcome = RealTool.require("bash").run(folder, "-ec", """
                python3 helper.py leaving first.xml second.xml live.xml
                python3 helper.py back live.xml live.xml whole.xml
                python3 helper.py plan live.xml whole.xml""");

        assertThat(outcome.said()).isEqualTo("""
                  ~ resource old is enabled again (an interrupted run disabled it)
                0 to add, 1 to change, 0 to remove.
                """);
        assertThat(outcome.exit()).isEqualTo(4);
    }
}
