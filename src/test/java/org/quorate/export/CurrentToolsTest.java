package org.quorate.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.OnlineCib;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.blueprint.Distributions;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.export.crmsh.CrmshLoad;
import org.quorate.export.pcs.OfflineBuild;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.template.Template;
import org.quorate.template.Templates;

/// Builds every sample, template and blueprint on files with the pcs, crmsh and Pacemaker of a current distribution.
/// `.ci/releases` puts these tools first in the path, and names the distribution in `-Dquorate.distribution`.
@Tag("full")
class CurrentToolsTest {

    private static final String DISTRIBUTION = System.getProperty("quorate.distribution", "");

    @TempDir
    private Path folder;

    @BeforeAll
    static void requireDistribution() {
        assumeFalse(DISTRIBUTION.isEmpty(), "-Dquorate.distribution is not set");
    }

    static List<Path> samples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("samples"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
        }
    }

    /// The arguments of `quorate new`.
    static List<String> newDesigns() {
        List<String> arguments = new ArrayList<>();
        for (Template template : Templates.all()) {
            // Its sample has the full size, which takes minutes.
            boolean isLarge = template.name().startsWith("scale-out");
            arguments.add(template.name() + (isLarge ? " --set nodes=4 --set racks=2 --set guests=4" : ""));
        }
        Blueprints blueprints = Blueprints.load(List.of());
        for (Blueprint workload : blueprints.all(Blueprint.Kind.WORKLOAD)) {
            for (Blueprint platform : blueprints.platforms(workload)) {
                arguments.add(workload.name() + " --set platform=" + platform.name());
            }
        }
        return ProofSize.CURRENT.sample(arguments);
    }

    /// The samples specify no version, so their options may be deprecated.
    @ParameterizedTest
    @MethodSource("samples")
    void aSampleIsBuilt(Path sample) throws IOException, UnusableFileException {
        build(DesignFile.read(sample).design());
    }

    @ParameterizedTest
    @MethodSource("newDesigns")
    void aNewDesignIsBuiltWithoutDeprecationWarnings(String template) throws IOException, UnusableFileException {
        Answer created = Answer.to("new -o - --set distribution=%s --template %s".formatted(DISTRIBUTION, template).split(" "));
        assertThat(created.code()).as(created.err()).isZero();

        String messages = build(DesignText.parse(template, created.out()).design());

        assertThat(deprecations(messages)).isEmpty();
    }

    /// pcs warns of the parameter, and Pacemaker of the property.
    @Test
    void deprecationWarningsAreSeen() throws IOException, UnusableFileException {
        Design design = Designs.cluster().nodes(2).property("concurrent-fencing", "false").fence("bmc", "fence_ipmilan", "node1")
                .param("bmc", "ipaddr", "10.61.9.11").design();

        assertThat(deprecations(build(Distributions.applied(design, DISTRIBUTION)))).anyMatch(line -> line.contains("'ipaddr'"))
                .anyMatch(line -> line.contains("concurrent-fencing"));
    }

    private static List<String> deprecations(String messages) {
        return messages.lines().filter(line -> line.matches("(?i).*(deprecat|legacy|will be removed).*")).distinct().toList();
    }

    /// Returns the messages of all tools.
    private String build(Design design) throws IOException, UnusableFileException {
        String ofPcs = OfflineBuild.assertBuilds(design, new PcsExporter().export(design, ExportOptions.DEFAULT).text(), folder);
        Files.writeString(folder.resolve("online.xml"), OnlineCib.of(Files.readString(folder.resolve("cib.xml"))));
        Outcome verified = RealTool.require("crm_verify").run(folder, "-VV", "-x", "online.xml");
        assertThat(verified.said()).doesNotContain("error:");
        Outcome planned = RealTool.require("crm_simulate").run(folder, "-R", "-x", "online.xml");
        assertThat(planned.exit()).as(planned.said()).isZero();
        assertThat(planned.output()).contains("* Start ");
        return String.join("\n", ofPcs, verified.said(), CrmshLoad.assertLoads(design, folder));
    }
}
