package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.RandomShop;
import org.quorate.Versioned;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.export.ExportOptions;
import org.quorate.export.formats.Exporters;
import org.quorate.fencing.RandomFencing;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.OptionHistory;
import org.quorate.model.Settings;
import org.quorate.model.edit.Changes;
import org.quorate.rules.Checker;
import org.quorate.rules.Remedy;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Results depend on the version and on the values of options, not on how these are specified.
class VersionLawTest {

    /// Platforms without defaults of their own.
    private static final List<String> PLATFORMS =
            List.of("RHEL 8.0", "Debian 11", "Debian 12", "Ubuntu 24.04", "Pacemaker 2.1.9", "Debian 13", "Pacemaker 3.0.2");
    private static final List<String> VERSIONS = List.of("2.0.1", "2.0.5", "2.1.5", "2.1.6", "2.1.9", "3.0.0", "3.0.2");
    private static final List<String> SETTINGS = List.of("fencing-timeout=10s", "fencing-action=off", "fencing-reaction=panic",
            "fencing-watchdog-timeout=8s", "fencing-enabled=true", "fencing-enabled=false", "stop-removed-resources=false",
            "no-quorum-policy=fence", "no-quorum-policy=demote", "priority-fencing-delay=5s", "node-pending-timeout=2h",
            "remove-after-stop=true", "crmd-transition-delay=3s", "cluster-ipc-limit=900");
    private static final List<String> FORMATS = List.of("pcs", "cib", "crmsh", "ansible", "corosync");
    private static final ExportOptions PLAIN = ExportOptions.DEFAULT.withStyle("plain");
    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("quorate.seeds", 14));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aVersionGivesTheSameResultsHoweverItIsSpecified(int seed) {
        Design design = design(seed);
        String version = VERSIONS.get(seed % VERSIONS.size());
        Design declared = Versioned.to(version, design);
        List<String> results = results(declared);
        List<String> exports = exports(declared, PLAIN, FORMATS);
        Design running = Remedy.setProperty("dc-version", version + "-1a2b3c").apply(design);
        assertThat(results(running)).containsExactlyElementsOf(results);
        assertThat(exports(running, PLAIN, FORMATS)).containsExactlyElementsOf(exports);

        // besides the version, a platform determines the shipped software (OPS-19) and the log folder
        String platform = PLATFORMS.get(seed % PLATFORMS.size());
        Design installed = Versioned.on(design, platform).withSettings(new Settings(design.settings().waivers(), Map.of("OPS-19", "off")));
        String logFolder = platform.contains("RHEL") ? "/var/log/cluster/" : "/var/log/corosync/";
        assertThat(results(installed)).containsExactlyElementsOf(results);
        assertThat(exports(installed, PLAIN, FORMATS))
                .containsExactlyElementsOf(exports.stream().map(word -> word.replace("/var/log/corosync/", logFolder)).toList());
        assertThat(exports(design, PLAIN.withTarget(version), FORMATS)).containsExactlyElementsOf(exports);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anOptionGivesTheSameResultsUnderEitherName(int seed) {
        // only OPS-20 tells the names apart
        Design design = Remedy.removeProperty("crmd-transition-delay").apply(design(seed));
        Design modern = Versioned.to("3.0.2", design).withSettings(new Settings(design.settings().waivers(), Map.of("OPS-20", "off")));
        Design former = Changes.cluster(modern, cluster -> cluster.withProperties(cluster.properties().stream()
                .map(set -> set.withPairs(set.pairs().stream().map(OptionHistory::common).toList())).toList()));
        assertThat(inFormerNames(results(modern))).containsExactlyElementsOf(inFormerNames(results(former)));
        assertThat(inFormerNames(exports(modern, PLAIN, FORMATS)))
                .containsExactlyElementsOf(inFormerNames(exports(former, PLAIN, FORMATS)));
    }

    private static Design design(int seed) {
        Design design = seed % 3 == 0 ? RandomShop.of(seed) : RandomFencing.faulty(seed);
        SplittableRandom random = new SplittableRandom(seed);
        for (String setting : SETTINGS) {
            if (random.nextInt(4) == 0) {
                String[] pair = setting.split("=", 2);
                design = Remedy.setProperty(pair[0], pair[1]).apply(design);
            }
        }
        return Remedy.setProperty("batch-limit", "30").apply(design);
    }

    /// Returns the findings, the CIB after each fix, and the prediction for the failure of each node.
    private static List<String> results(Design design) {
        List<String> results = new ArrayList<>();
        Facts facts = Facts.of(design.topology());
        for (Finding finding : CHECKER.check(design, facts).findings()) {
            results.add(finding.rule() + " " + finding.severity() + " " + finding.message() + finding.because());
            finding.fixes().forEach(fix -> results.addAll(exports(fix.edit().apply(design), PLAIN, List.of("cib"))));
        }
        String text = DesignText.write(design, Comments.NONE);
        for (Node node : facts.nodes().clusterNodes()) {
            results.addAll(simulation(text, node));
        }
        return results;
    }

    private static List<String> simulation(String design, Node node) {
        CommandsTest.Outcome outcome = CommandsTest.runWith(design, "simulate", "-", "--verbose", "--fail", "node:" + node.name());
        assertThat(outcome.out()).as(outcome.err()).isNotEmpty();
        return List.of(outcome.out().replaceAll("\\s+", " "));
    }

    /// Returns the words of the exports. Comments and `dc-version` itself do not count.
    private static List<String> exports(Design design, ExportOptions options, List<String> formats) {
        return formats.stream().flatMap(format -> Exporters.named(format).orElseThrow().export(design, options).text().lines())
                .filter(line -> !line.startsWith("#") && !line.contains("name=\"dc-version\""))
                .flatMap(line -> Stream.of(line.split("[\\s\\\\]+"))).filter(word -> !word.matches("|dc-version=.*")).toList();
    }

    private static List<String> inFormerNames(List<String> texts) {
        return texts.stream().map(text -> text.replace("fencing-reaction", "fence-reaction").replace("fencing-", "stonith-")
                .replace("stop-removed", "stop-orphan").replace("suicide", "fence")).toList();
    }
}
