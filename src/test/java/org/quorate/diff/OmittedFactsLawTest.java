package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.Answer;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Deleting facts from a design improves nothing in a comparison, and hides no real cure.
class OmittedFactsLawTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());
    private static final int SEEDS = 6;
    /// Each kind of fact, as the design writes it. A line that ends with a comment is an object to which the facts of that kind refer.
    private static final List<Pattern> FACTS = List.of(", supplies: \\[.*?]|.*# supplies", ", place: \\w+|.*# place",
            ", through: \\w+|.*# through", ", port: \\{.*?}", ", ports: \\[.*?]", ", storage: \\[.*?]|.*# storage",
            ", (memory|cores): \\d+", ", address: [\\d.]+", ", watchdog: [\\w/]+").stream().map(Pattern::compile).toList();
    private static final String WEAK = """
            quorate: 7
            goals: [{survive: [host, rack, power, network, storage]}]
            topology:
              racks: [{name: r1}, {name: r2}] # place
              feeds: [{name: mains}, {name: genset}] # supplies
              networks: [{name: lan, purpose: cluster, subnet: 10.7.0.0/24}]
              switches: [{name: sw, networks: [lan], place: r1, supplies: [{source: mains}]}] # through
              storage: [{name: san, luns: [{name: data}], place: r1, ports: [{network: lan, through: sw}]}] # storage
              hosts:
                - {name: n1, place: r1, memory: 4, cores: 2, supplies: [{source: mains}], ports: [{network: lan, through: sw}],
                   controller: {port: {network: lan, through: sw}, address: 10.7.0.11}}
                - {name: n2, place: r1, memory: 4, cores: 2, supplies: [{source: mains}], ports: [{network: lan, through: sw}],
                   controller: {address: 10.7.0.12, port: {network: lan, through: sw}}}
                - {name: n3, place: r2, memory: 4, cores: 2, supplies: [{source: mains}], ports: [{network: lan, through: sw}],
                   controller: {port: {network: lan, through: sw}, address: 10.9.0.12}, watchdog: /dev/null}
              virtualMachines: [{name: guest, memory: 64, cores: 16, storage: [san]}]
            cluster:
              name: plant
              nodes: [{node: n1..n3, addresses: ["10.7.0.{n}"]}]
              resources:
                - {primitive: web, agent: "ocf:heartbeat:Dummy"}
                - {primitive: vm, agent: "ocf:heartbeat:VirtualDomain", parameters: {config: /etc/vm.xml}, machine: guest}
                - {primitive: fence1..fence3, agent: "stonith:fence_ipmilan", parameters: {ip: "10.7.0.1{n}", pcmk_host_list: "n{n}"}}
            """;

    @Test
    void deletingFactsImprovesNothing() throws UnusableFileException {
        SoftAssertions softly = new SoftAssertions();
        for (int seed = 0; seed < FACTS.size() + SEEDS; seed++) {
            String text = seed < FACTS.size() ? FACTS.get(seed).matcher(WEAK).replaceAll("") : withoutSomeFacts(new Random(seed));
            Comparison comparison = compare(WEAK, text);
            softly.assertThat(comparison.consequences()).as("seed %d", seed).filteredOn(Consequence::isGain).map(Consequence::headline)
                    .isEmpty();
            softly.assertThat(comparison.survival()).as("seed %d", seed).noneMatch(row -> row.trend() < 0);
        }
        softly.assertAll();
    }

    /// Keeps the objects, because other facts may still refer to them.
    private static String withoutSomeFacts(Random random) {
        String text = WEAK;
        for (Pattern kind : FACTS) {
            text = kind.matcher(text).replaceAll((MatchResult fact) -> fact.group().contains("#") || random.nextInt(3) > 0 ? "$0" : "");
        }
        return text;
    }

    @Test
    void aCureStaysAnImprovementIfTheSameHostsLoseOtherFacts() throws UnusableFileException {
        String cured = WEAK.replace("cores: 2, supplies: [{source: mains}]", "cores: 2, supplies: [{source: mains}, {source: genset}]");
        List<String> gains = gains(compare(WEAK, cured));

        assertThat(gains).anyMatch(key -> key.startsWith("FEN-25"));
        assertThat(gains(compare(WEAK, cured.replaceAll(", (memory|cores): \\d+", "")))).containsAll(gains);
    }

    @Test
    void aPortOfItsOwnReplacesThePortThatABmcShared() throws UnusableFileException {
        String shared = WEAK.replace("address: 10.7.0.12, port: {network: lan, through: sw}", "address: 10.7.0.12, sharedPort: 1");

        assertThat(compare(shared, WEAK).omitsFacts()).isFalse();
    }

    @Test
    void theFindingOfARuleThatIsNowSkippedIsNoLongerChecked() throws UnusableFileException {
        String plain = WEAK.replaceAll("goals: .*", "");
        Comparison comparison = compare(plain + "intentions: {survive: 2}\n", plain + "  properties: {cluster-delay: 70s}\n");

        assertThat(comparison.consequences()).filteredOn(each -> each.topic().equals("QUO-02")).singleElement()
                .matches(Consequence::isUnchecked);
        assertThat(comparison.summary().orElseThrow().findings().now().detail()).isEqualTo("1 more rule skipped");
    }

    @Test
    void aSwitchThatIsRenamedOrReplacedKeepsItsFindings() throws UnusableFileException {
        String renamed = WEAK.replaceAll("\\bsw\\b", "core");
        String replaced = renamed.replace("networks: [lan], place: r1", "networks: [lan], place: r2");

        assertThat(compare(WEAK, renamed).consequences()).isEmpty();
        assertThat(compare(WEAK, renamed).incompleteness()).isEmpty();
        assertThat(gains(compare(WEAK, renamed.replace("place: r1, supplies: [{source: mains}]}]", "place: r1}]")))).isEmpty();
        assertThat(compare(WEAK, replaced).consequences()).map(Consequence::key).noneMatch(key -> key.matches(".*\\[.*\\b(sw|core)\\b.*"));
    }

    @Test
    void hardwareOfAKindThatIsStillDescribedIsRemovedAndNotOmitted() throws UnusableFileException {
        String spare = WEAK.replace("switches: [", "switches: [{name: spare, networks: [lan]}, ");
        String dual = WEAK.replace("cores: 2, supplies: [{source: mains}]", "cores: 2, supplies: [{source: mains}, {source: genset}]");

        assertThat(compare(spare, WEAK).omitsFacts()).isFalse();
        assertThat(compare(dual, WEAK).omitsFacts()).isFalse();
    }

    @Test
    void lessConfigurationOmitsNoFact(@TempDir Path folder) throws IOException {
        String cib = """
                <cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources>
                <primitive id="a" class="lsb" type="a"/><primitive id="b" class="lsb" type="b"/>
                <bundle id="web"><podman image="web"/><network control-port="3121">%s</network></bundle>
                </resources><constraints>%s<rsc_location id="of-b" rsc="b">%s</rsc_location></constraints></configuration></cib>""";
        String port = "<port-mapping id='http' port='80'/>";
        String rule = "<rule id='r' score='5'><expression id='e' attribute='site' operation='defined'/></rule>";
        String owner = "<rsc_location id='of-a' rsc='a'>%s</rsc_location>".formatted(rule);
        String shared = "<rule id-ref='r'/>";
        Path before = Files.writeString(folder.resolve("before.xml"), cib.formatted(port, owner, shared));

        for (String after : List.of(cib.formatted(port, "", rule), cib.formatted("", owner, shared))) {
            assertThat(Answer.typing(after, "diff", before.toString(), "-").out()).contains("1 to change").doesNotContain("omits data");
        }
    }

    @Test
    void askingForLessResolvesNothing() throws UnusableFileException {
        String plain = WEAK.replaceAll("goals: .*", "") + "  properties: {cluster-delay: 70s}\n";
        String slow = WEAK.replace("[host, rack, power, network, storage]", "[crash], within: 1");

        for (Comparison comparison : List.of(compare(plain + "intentions: {survive: 2}\n", plain.replace("70s", "80s")
                + "intentions: {survive: 1}\n"),
                compare(slow, slow.replace("within: 1", "within: 900")))) {
            assertThat(comparison.consequences()).isNotEmpty().noneMatch(Consequence::isGain);
        }
    }

    @Test
    void diffAndTheReportNameWhatIsUnknown(@TempDir Path folder) throws IOException {
        String powered = Files.writeString(folder.resolve("powered.yaml"), WEAK).toString();
        String draft = Files.writeString(folder.resolve("draft.yaml"), FACTS.getFirst().matcher(WEAK).replaceAll("")).toString();
        Path report = folder.resolve("report.html");
        Answer.to("export", draft, "--format", "report", "--since", powered, "-o", report.toString());

        assertThat(Answer.to("diff", "--verbose", powered, draft).out()).contains("No longer checked", "unknown FEN-25")
                .doesNotContain("resolved", "improved", "Nothing gets worse");
        assertThat(Files.readString(report)).contains("0 improvements", "problems are no longer checked");
        assertThat(Answer.to("diff", draft, powered).out().replaceAll("\\s+", " "))
                .contains("If mains (new) fails Before: unknown", "some problems may not be new");
    }

    private static List<String> gains(Comparison comparison) {
        return comparison.consequences().stream().filter(Consequence::isGain).map(Consequence::key).toList();
    }

    private static Comparison compare(String before, String after) throws UnusableFileException {
        return Comparison.of(design(before), design(after), Optional.empty(), CHECKER);
    }

    private static Design design(String text) throws UnusableFileException {
        return DesignText.parse("plant", text).design();
    }
}
