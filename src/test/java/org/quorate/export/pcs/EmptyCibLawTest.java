package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Primitive;

/// With the real pcs, the plain script builds a design without errors on the output of `cibadmin --empty`.
class EmptyCibLawTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void holdsForSomeDesigns(long seed) throws IOException {
        assertBuilds(RandomMeeting.of(seed));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void holdsForManyDesigns(long seed) throws IOException {
        assertBuilds(RandomMeeting.of(seed));
    }

    static LongStream seeds() {
        return LongStream.range(100, 100 + ProofSize.CURRENT.of(60));
    }

    @Test
    void holdsForAFencingLevelOfARemoteNode() throws Exception {
        assertBuilds(DesignFile.read(Path.of("src/test/resources/cases/meeting/remote-levels.yaml")).design());
    }

    @Test
    void holdsForFencingLevelsThatPcsRefuses() throws Exception {
        assertBuilds(DesignText.parse("levels.yaml", """
                quorate: 2
                cluster:
                  name: shop
                  nodes: [{node: node1..node3}]
                  resources:
                    - {template: bmc, agent: "stonith:fence_ipmilan", parameters: {lanplus: 1}}
                    - {primitive: fence-node1, from: bmc, parameters: {ip: 10.0.9.1, pcmk_host_list: node1}}
                    - {primitive: fence-node2, agent: "stonith:fence_ipmilan", parameters: {ip: 10.0.9.2, pcmk_host_list: node2}}
                  fencingLevels:
                    - {level: fl-node1-1, node: node1, index: 1, devices: [fence-node1]}
                    - {level: twin, node: node2, index: 1, devices: [fence-node2]}
                    - {level: fl-node2-1, node: node2, index: 1, devices: [fence-node2]}
                """).design());
    }

    private void assertBuilds(Design design) throws IOException {
        RealTool.require("pcs");
        ExportResult script = new PcsExporter().export(design, ExportOptions.DEFAULT.withStyle("plain"));
        assumeTrue(script.warnings().isEmpty(), "pcs does not accept the design");
        Map<String, String> environment = new HashMap<>();
        Map<String, String> secrets = new HashMap<>();
        new PcsExporter().secrets(design).variables().forEach((secret, variable) -> {
            environment.put(variable, "of " + secret);
            secrets.put(secret, "of " + secret);
        });
        Files.writeString(folder.resolve("empty.xml"), RealTool.require("cibadmin").run(folder, "--empty").output());

        Outcome outcome = new ScriptRun(folder, script.text()).run(environment, "build", "empty.xml");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(Comparison.built(Files.readString(folder.resolve("new.xml"))))
                .isEqualTo(Comparison.exported(withRemoteNodesFirst(design), secrets));
    }

    /// `setup` adds them before `build` runs.
    private static Design withRemoteNodesFirst(Design design) {
        List<Element> sorted = design.topology().elements().stream()
                .sorted(Comparator.comparing(each -> !(each instanceof Primitive primitive
                        && design.topology().isRemoteConnection(primitive)))).toList();
        return design.withTopology(design.topology().withElements(Elements.of(sorted)));
    }
}
