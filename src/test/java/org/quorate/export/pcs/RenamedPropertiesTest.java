package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.Versioned;
import org.quorate.agents.OptionCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.agents.ParameterType;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;
import org.quorate.export.cib.CibExporter;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The comparison, the change script and the guarded script agree on which properties differ.
class RenamedPropertiesTest {

    private static final Pattern PROPERTY = Pattern.compile("<nvpair [^>]*name=\"([a-z-]+)\" value=\"([^\"]*)\"");

    @TempDir
    private Path folder;

    private static Design design(String properties) {
        Designs designs = Designs.cluster().nodes(2).fence("fence", "fence_ipmilan", "node1", "node2");
        for (String setting : properties.split(" ", -1)) {
            designs.property(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        return designs.design();
    }

    /// Writes cib.xml, and returns its import.
    private Design cluster(String version, String properties) throws IOException, UnusableFileException {
        String cib = new CibExporter().export(design(properties), ExportOptions.DEFAULT).text().replace("</cluster_property_set>",
                "<nvpair id=\"dc\" name=\"dc-version\" value=\"%s\"/></cluster_property_set>".formatted(version));
        Files.writeString(folder.resolve("cib.xml"), cib);
        return Importer.read(List.of(new NamedText("cib.xml", cib)), true).design();
    }

    private static List<String> changedProperties(Design before, Design after) {
        return Differences.between(before, after).stream().filter(change -> change.title().equals("cluster properties"))
                .flatMap(change -> change.values().stream()).map(ValueChange::name).toList();
    }

    private List<String> propertiesIn(String file) throws IOException {
        String cib = Files.readString(folder.resolve(file));
        return PROPERTY.matcher(cib.substring(0, cib.indexOf("</crm_config>"))).results().map(pair -> pair.group(1) + "=" + pair.group(2))
                .filter(setting -> !setting.startsWith("dc-version")).toList();
    }

    /// Runs the runner's own steps from the work copy to the plan.
    private Outcome plan(Design design) throws IOException {
        Files.writeString(folder.resolve("new.xml"), new CibExporter().export(design, ExportOptions.DEFAULT).text());
        RunnerFiles.copyPythonTo(folder);
        Outcome finished = RealTool.require("python3").run(folder, "helper.py", "finish", "cib.xml", "new.xml", "salt");
        assertThat(finished.exit()).as(finished.said()).isZero();
        return RealTool.require("python3").run(folder, "helper.py", "plan", "cib.xml", "new.xml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.0.3 | fencing-enabled=true fencing-timeout=90s  | stonith-enabled=true stonith-timeout=90s concurrent-fencing=true
            3.0.3 | stonith-timeout=90s concurrent-fencing=on | fencing-timeout=90s
            3.0.3 | fencing-timeout=90s stonith-timeout=30s   | stonith-timeout=90s
            3.0.3 | no-quorum-policy=fence                    | no-quorum-policy=suicide
            2.1.5 | stonith-watchdog-timeout=10               | stonith-watchdog-timeout=10s
            """)
    void anotherFormIsNoDifference(String version, String present, String designed) throws Exception {
        Design before = cluster(version, present);
        Design after = Versioned.to(version, design(designed));

        assertThat(changedProperties(before, after)).isEmpty();
        assertThat(ChangeScriptTest.ownPart(before, after)).doesNotContain("crm_config", "property set");
        assertThat(plan(design(designed)).exit()).isZero();
        assertThat(propertiesIn("new.xml")).containsExactlyInAnyOrder(present.split(" "));
    }

    @Test
    void everyTimeCanHaveAnotherUnit() throws Exception {
        String times = OptionCatalogue.CLUSTER_PROPERTIES.all().stream().filter(each -> each.type() == ParameterType.TIME)
                .filter(each -> each.removed().isEmpty()).map(Parameter::name).map(name -> name + "=120").collect(Collectors.joining(" "));
        Design after = design(times.replace("=120", "=2min"));

        assertThat(changedProperties(cluster("3.0.3", times), after)).isEmpty();
        assertThat(plan(after).exit()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.1.5 | fencing-timeout=90s | stonith-timeout=90s
            3.0.1 | fencing-timeout=90s | stonith-timeout=90s
            2.1.5 | batch-limit=1       | batch-limit=1 concurrent-fencing=true
            3.0.3 | batch-limit=1       | batch-limit=1 concurrent-fencing=false
            """)
    void theVersionDecidesWhatIsTheSame(String version, String present, String designed) throws Exception {
        assertThat(changedProperties(cluster(version, present), design(designed))).isNotEmpty();
        assertThat(plan(design(designed)).exit()).isNotZero();
        assertThat(propertiesIn("new.xml")).containsExactlyInAnyOrder(designed.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fencing-timeout=90s                     | stonith-timeout=120s
            stonith-timeout=90s                     | fencing-timeout=120s
            fencing-timeout=90s stonith-timeout=120s | stonith-timeout=120s
            """)
    void aChangedValueGetsTheNewerName(String present, String designed) throws Exception {
        assertThat(changedProperties(cluster("3.0.3", present), design(designed))).hasSize(1);
        assertThat(plan(design(designed)).output()).containsOnlyOnce("-timeout").contains("~ fencing-timeout: 90s -> 120s");
        assertThat(propertiesIn("new.xml")).containsExactly("fencing-timeout=120s");
    }

    /// The earlier design has the older name, whichever the cluster has by now.
    @ParameterizedTest
    @CsvSource({"3.0.3, stonith, fencing", "3.0.3, fencing, fencing", "3.0.0, fencing, stonith"})
    void theChangeScriptLeavesOnlyOneName(String version, String present, String expected) throws Exception {
        RealTool.require("cibadmin");
        cluster("3.0.3", present + "-watchdog-timeout=10s");
        Design before = Versioned.to(version, design("stonith-watchdog-timeout=10s"));
        Design after = Versioned.to(version, design("stonith-watchdog-timeout=20s"));
        List<ObjectChange> changes = Differences.between(before, after);

        Outcome built = new ScriptRun(folder, ChangeScript.of(before, after, changes, ExportOptions.DEFAULT).text()).run(Map.of(), "build",
                "cib.xml");

        assertThat(built.exit()).as(built.said()).isZero();
        assertThat(propertiesIn("new.xml")).containsExactly(expected + "-watchdog-timeout=20s");
    }

    @Test
    void aNameThatNoScriptWritesIsNoConsequence() throws Exception {
        Design before = cluster("3.0.3", "fencing-enabled=true fencing-timeout=90s");
        Design after = Versioned.to("3.0.3", design("stonith-enabled=true stonith-timeout=120s concurrent-fencing=true"));

        var comparison = org.quorate.diff.Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard()));

        assertThat(comparison.consequences().toString()).doesNotContain("OPS-20");
    }

    @Test
    void theChangeScriptFollowsTheClusterThatWasUpdated() throws Exception {
        Design before = cluster("3.0.3", "fencing-timeout=90s");
        Design after = Versioned.to("3.0.0", design("stonith-timeout=120s"));

        assertThat(ChangeScriptTest.ownPart(before, after)).contains("property set fencing-timeout=120s\n");
    }
}
