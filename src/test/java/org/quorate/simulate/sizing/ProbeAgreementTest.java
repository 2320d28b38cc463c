package org.quorate.simulate.sizing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlText;
import org.quorate.designfile.DesignFile;
import org.quorate.model.Design;
import org.quorate.simulate.schedule.Cibs;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.RandomCluster;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StartProbes;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.schedule.StatusWriting;

/// Compares probe counts per node with the probes that crm_simulate executes until the cluster is stable.
class ProbeAgreementTest {

    private static final Pattern PROBE = Pattern.compile("Resource action: +\\S+ +monitor on (\\S+)");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"two-node-qdevice", "three-node-remotes-guests", "stretched-two-site", "three-nodes-by-hand"})
    void samples(String name) throws Exception {
        Design design = DesignFile.read(Path.of("samples", name + ".yaml")).design();
        Facts facts = Facts.of(design.topology());
        Sizing.Load load = Sizing.of(facts).load().orElseThrow();

        assertThat(load.probes().byNode()).isEqualTo(executed(SchedulingProblem.of(facts)));
        assertThat(load.cib().total()).isCloseTo(Files.size(folder.resolve("cib.xml")), withinPercentage(20));
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("probes.seeds", 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomClusters(int seed) throws IOException {
        SchedulingProblem problem = Cibs.problem(new RandomCluster(seed).cib());

        assertThat(StartProbes.of(Startup.of(problem)).byNode()).isEqualTo(executed(problem));
    }

    private Map<String, Integer> executed(SchedulingProblem problem) throws IOException {
        RealTool tool = RealTool.require("crm_simulate");
        Files.writeString(folder.resolve("cib.xml"), XmlText.of(StatusWriting.cib(ClusterState.fresh(problem))));
        Map<String, Integer> probes = new HashMap<>();
        for (int transition = 0; transition < 5; transition++) {
            String output = tool.run(folder, "-x", "cib.xml", "-S", "-O", "cib.xml").said();
            assumeFalse(output.contains("invalid transition"), "an ordering loop through a guest node keeps this cluster from starting");
            if (!output.contains("Resource action:")) {
                break;
            }
            PROBE.matcher(output).results().forEach(match -> probes.merge(match.group(1), 1, Integer::sum));
        }
        return probes;
    }
}
