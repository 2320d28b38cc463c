package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.fencing.Setups;
import org.quorate.designfile.DesignFile;
import org.quorate.export.ExportOptions;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Primitive;

/// Each sample, through its script and the real pcs: verified, the same as the CIB export, and planned by Pacemaker's own
/// scheduler onto nodes where the design lets it run.
class SamplesOfflineTest {
    /// `* Start      web-1      (  guest1 )`; a clone's instance has a number
    private static final Pattern PLANNED = Pattern.compile("\\* (?:Start|Promote) +([^ :]+)(?::\\d+)? +\\( *(?:Stopped -> \\w+ )?([^ ]+) *\\)");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = "two-node-qdevice")
    void isBuiltAndPlacedAsDesigned(String sample) throws IOException, UnusableFileException {
        Design design = DesignFile.read(Path.of("samples", sample + ".yaml")).design();
        build(design);
        assertPlaced(design, simulated(design));
    }

    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "stretched-two-site"})
    @Tag("full")
    void theLargerSamplesAreToo(String sample) throws IOException, UnusableFileException {
        isBuiltAndPlacedAsDesigned(sample);
    }

    @Test
    @Tag("full")
    void theReferenceDeploymentIsBuilt() throws IOException, UnusableFileException {
        build(DesignFile.read(Path.of("samples", "scale-out-16-64-64.yaml")).design());
    }

    @Test
    void theResultOfAFencingSetupIsBuilt() throws IOException {
        build(Setups.everyMethod());
    }

    private void build(Design design) throws IOException {
        OfflineBuild.assertBuilds(design, new PcsExporter().export(design, ExportOptions.DEFAULT).text(), folder);
    }

    private String simulated(Design design) {
        List<String> arguments = new ArrayList<>(List.of("-x", "cib.xml", "-q", "1", "-I", "online.xml"));
        Facts.of(design.topology()).nodes().clusterNodes().forEach(node -> arguments.addAll(List.of("-u", node.name())));
        Outcome online = RealTool.require("crm_simulate").run(folder, arguments);
        assertThat(online.exit()).as(online.said()).isZero();
        Outcome plan = RealTool.require("crm_simulate").run(folder, "-R", "-x", "online.xml");
        assertThat(plan.exit()).as(plan.said()).isZero();
        return plan.output();
    }

    private static void assertPlaced(Design design, String simulated) {
        Facts facts = Facts.of(design.topology());
        Map<String, List<String>> placed = PLANNED.matcher(simulated).results()
                .collect(Collectors.groupingBy((MatchResult match) -> match.group(1), Collectors.mapping(match -> match.group(2), Collectors.toList())));
        for (String name : facts.resources().topLevel().flatMap(facts.resources()::primitives).map(Primitive::name).toList()) {
            assertThat(placed).as(name + " is planned to run, in:\n" + simulated).containsKey(name);
            Primitive primitive = design.topology().named(Primitive.class, name).orElseThrow();
            for (String on : placed.get(name)) {
                Node node = facts.nodes().find(on).orElseThrow();
                assertThat(facts.locations().allows(facts.resources().outermost(primitive), node)).as(name + " may run on " + on).isTrue();
            }
        }
    }
}
