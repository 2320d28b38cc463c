package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.analysis.Facts;
import org.quorate.cib.Secrets;
import org.quorate.cib.StoredValues;
import org.quorate.cib.WithheldValues;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ValueKey;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.rules.RulePage;
import org.quorate.rules.Rules;
import org.quorate.rules.catalogue.RuleCatalogue;

/// A value that is not known to be harmless appears in no output, and a script that gets its secrets builds the original CIB.
class WithheldValuesLawTest {

    private static final Pattern PLACEHOLDER = Pattern.compile("QUORATE-SECRET\\(([^()]*)\\)");

    /// CIB and NEXT are two clusters that differ in all their passwords. KEPT and KEPT_NEXT are their designs with `--keep-secrets`.
    private static final List<String> COMMANDS = List.of("import CIB -o -", "import NEXT -o DESIGN --verbose", "fix CIB -o -",
            "check KEPT --verbose", "check KEPT --format json", "simulate KEPT --fail n1 --format json", "diff CIB NEXT --verbose",
            "diff CIB NEXT --format pcs --allow-unsafe", "diff KEPT KEPT_NEXT --format json", "diff EMPTY KEPT --verbose",
            "diff KEPT EMPTY --format json", "diff DESIGN KEPT", "export KEPT --format report --since NEXT",
            "export KEPT --format svg --view cluster", "export KEPT --format svg --view services", "export KEPT --format drawio",
            "export KEPT --format hosts", "export KEPT --format flows", "export CIB --format pcs", "export CIB --format cib",
            "export CIB --format crmsh", "export CIB --format ansible");

    private static final Rules QUOTING_RULES = RuleCatalogue.standard().with(List.of(new QuotingRule()));

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private String design(String name, String cib, String... options) {
        String design = folder.resolve(name).toString();
        Answer answer = Answer.to(Stream.concat(Stream.of("import", cib, "-o", design), Stream.of(options)).toArray(String[]::new));
        assertThat(answer.code()).as(answer.err()).isZero();
        return design;
    }

    @Test
    void noOutputContainsAMarker() throws IOException {
        PlantedCib planted = PlantedCib.of(0);
        PlantedCib next = PlantedCib.of(1);
        String cib = file("cib.xml", planted.text());
        String nextCib = file("next.xml", next.text());
        String empty = file("empty.xml", withoutResources(planted));
        Map<String, String> files = Map.of("CIB", cib, "NEXT", nextCib, "EMPTY", empty, "DESIGN", design("design.yaml", cib),
                "KEPT", design("kept.yaml", cib, "--keep-secrets"), "KEPT_NEXT", design("next.yaml", nextCib, "--keep-secrets"));
        List<String> markers = Stream.concat(planted.markers().stream(), next.markers().stream()).toList();

        List<String> leaks = new ArrayList<>();
        for (String command : COMMANDS) {
            Answer answer = answer(command, files);
            assertThat(answer.code()).as(command + answer.err()).isLessThan(2);
            String output = answer.out() + answer.err() + Files.readString(folder.resolve("design.yaml"));
            for (String marker : markers) {
                output.lines().filter(line -> line.contains(marker)).findFirst().ifPresent(line -> leaks.add(command + ": " + line));
            }
        }
        assertThat(leaks).as("%d leaks", leaks.size()).isEmpty();
    }

    @Test
    void noFormOfAMarkerPassesInAnyPlace() throws UnusableFileException {
        for (long seed = 0; seed < 100; seed++) {
            PlantedCib planted = PlantedCib.of(seed);
            Design kept = Importer.read(List.of(new NamedText("cib.xml", planted.text())), true).design();

            for (Topology safe : List.of(new Secrets().concealed(kept, Design.EMPTY, Map.of()).topology(),
                    WithheldValues.masked(kept.topology()))) {
                assertThat(safe.toString()).as("seed " + seed).contains("noatime").doesNotContain(planted.markers());
            }
        }
    }

    @Test
    void aComparisonNamesEachWithheldValueThatChanged() throws IOException {
        String cib = file("cib.xml", PlantedCib.of(0).text());
        String next = file("next.xml", PlantedCib.of(1).text());
        String[] changed = {"~ dsn: ", "~ run_opts: ", "~ door: ", "~ meta handle: ", "~ podman: ", "~ site-code: "};

        assertThat(Answer.to("diff", cib, next, "--verbose").out()).contains(changed).contains("~ trap_options: ",
                "3.0,noatime,odd=(withheld)");
        assertThat(Answer.to("diff", design("kept.yaml", cib, "--keep-secrets"), next, "--verbose").out()).contains(changed);
        assertThat(Answer.to("diff", design("design.yaml", cib), cib).code()).isZero();
        assertThat(Answer.to("diff", folder.resolve("kept.yaml").toString(), cib).code()).isZero();
    }

    @Test
    void theScriptWithItsSecretsBuildsTheOriginal() throws IOException, UnusableFileException {
        RealTool.require("pcs");
        String original = PlantedCib.of(2).text();
        String design = design("design.yaml", file("cib.xml", original));
        Map<String, String> secrets = secrets(values(Answer.to("export", design, "--format", "cib").out()), values(original));
        file("script.bash", Answer.to("export", design, "--format", "pcs").out());
        StringBuilder commands = new StringBuilder("export PATH='" + PreloadedPcs.searchPath() + "'\n");
        secrets.forEach((variable, value) -> commands.append("export %s='%s'\n".formatted(variable, value)));

        Outcome outcome = RealTool.require("bash").run(folder, "-c", commands + "bash script.bash --offline built.xml --yes");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(outcome.said()).doesNotContain(PlantedCib.of(2).markers());
        assertThat(values(Files.readString(folder.resolve("built.xml")))).isEqualTo(values(original));
    }

    @ParameterizedTest
    @ValueSource(strings = {"export KEPT --format pcs", "export KEPT --format pcs --style plain", "export KEPT --format pcs --build cib",
            "export KEPT --format pcs --section resources", "export KEPT --format pcs --select fence,box,snmp,n1,g --with-needs",
            "diff EMPTY KEPT --format pcs --allow-unsafe", "diff NEXT KEPT --format pcs --allow-unsafe"})
    void aScriptHasAStoredMarkerOnlyInAVariable(String command) throws IOException {
        PlantedCib planted = PlantedCib.of(3);
        Map<String, String> files = Map.of("KEPT", kept("kept", planted.text()), "NEXT", kept("next", PlantedCib.of(4).text()),
                "EMPTY", kept("empty", withoutResources(planted)));

        String script = answer(command, files).out();

        assertThat(script.lines().filter(line -> planted.markers().stream().anyMatch(line::contains))).isNotEmpty()
                .allMatch(line -> line.matches("SECRET_\\w+=.*"));
    }

    @Test
    void anExcerptBuildsTheOriginalWithoutAMarkerAsAnArgument() throws IOException, UnusableFileException {
        RealTool.require("pcs");
        PlantedCib planted = PlantedCib.of(3);
        file("work.xml", withoutResources(planted).replace("<cib ", "<cib crm_feature_set=\"3.16.1\" "));
        file("excerpt.bash", Answer.to("export", kept("kept", planted.text()), "--format", "pcs", "--select", "share,box,snmp").out());

        Outcome outcome = RealTool.require("bash").run(folder, "-c", """
                export PATH='%s'
                pcs() { echo "$*" >>calls; command pcs "$@"; }
                cibadmin() { echo "$*" >>calls; command cibadmin "$@"; }
                . excerpt.bash; first=$?; . excerpt.bash; exit $((first + $?))""".formatted(PreloadedPcs.searchPath()));

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(folder.resolve("calls")).content().contains("resource create").doesNotContain(planted.markers());
        Map<String, String> built = values(Files.readString(folder.resolve("work.xml")));
        assertThat(built).containsKey("resource share options");
        assertThat(values(planted.text())).containsAllEntriesOf(built);
    }

    @Test
    void noTaskOfAPlaybookHasAMarkerInItsCommand() throws IOException {
        PlantedCib planted = PlantedCib.of(3);

        String playbook = Answer.to("export", kept("kept", planted.text()), "--format", "ansible").out();

        assertThat(playbook).contains(planted.markers()).doesNotContain("{{ secret_");
        assertThat(playbook.substring(playbook.indexOf("post_tasks:")).replaceAll("args: \\{stdin: .*", "")).contains("fill_secrets")
                .doesNotContain(planted.markers());
    }

    @Test
    void aPlanShowsNoMarkerOfTheCluster() throws IOException {
        RealTool.require("pcs");
        PlantedCib planted = PlantedCib.of(5);
        file("cib.xml", planted.text());
        String design = file("design.yaml", """
                quorate: 9
                cluster:
                  nodes: [{node: n1}, {node: n2}]
                  properties: {stonith-enabled: false}
                  resources: [{primitive: share, agent: 'ocf:heartbeat:Filesystem', parameters: {fstype: xfs, options: ro}}]
                """);
        file("script.bash", Answer.to("export", design, "--format", "pcs", "--build", "cib").out());

        Outcome outcome = RealTool.require("bash").run(folder, "script.bash", "--offline", "cib.xml", "--plan");

        assertThat(outcome.said()).contains("fstype: cifs -> xfs", "options: (withheld) -> ro", "port: 5432")
                .doesNotContain(planted.markers());
    }

    @Test
    void noFindingQuotesAMarker() throws UnusableFileException {
        for (long seed = 0; seed < 5; seed++) {
            PlantedCib planted = PlantedCib.of(seed);
            Design kept = Importer.read(List.of(new NamedText("cib.xml", planted.text())), true).design();

            List<Finding> findings = new Checker(QUOTING_RULES).check(kept, Facts.of(kept.topology()), "QUOTE-1"::equals).findings();

            assertThat(findings.stream().map(each -> each.message() + each.because() + each.fixes()).toList().toString())
                    .contains("noatime", "(withheld)").doesNotContain(planted.markers());
        }
    }

    @Test
    void aPasswordThatIsAnOrdinaryWordChangesNoFinding() throws IOException {
        String cib = PlantedCib.of(0).text().replaceFirst("(name=\"password\" value=)\"[^\"]*", "$1\"password");

        assertThat(Answer.to("check", kept("kept", cib), "--verbose").out()).contains("Parameter password of fence contains a password");
    }

    @Test
    void aReportCallsOnlyPasswordsPasswords() throws IOException {
        String listing = """
                primitive share Filesystem params options="password=Hunter1"
                primitive web Dummy params odd=Hunter2
                primitive bmc stonith:fence_ipmilan params password_script=login.sh
                """;

        String report = Answer.to("export", file("shop.crm", listing), "--format", "report").out();

        assertThat(report).contains("Passwords are set as parameters of share. Parameters of web have values that may be passwords.");
    }

    private String kept(String name, String cib) throws IOException {
        return design(name + ".yaml", file(name + ".xml", cib), "--keep-secrets");
    }

    private static String withoutResources(PlantedCib planted) {
        return planted.text().replaceAll("(?s)<resources>.*</alerts>", "<resources/><constraints/>");
    }

    private static Answer answer(String command, Map<String, String> files) {
        return Answer.to(Stream.of(command.split(" ")).map(word -> files.getOrDefault(word, word)).toArray(String[]::new));
    }

    /// A careless rule, which quotes each value in each of its texts.
    private static final class QuotingRule implements Rule {

        @Override
        public String id() {
            return "QUOTE-1";
        }

        @Override
        public RulePage page() {
            return new RulePage(id(), "Quote", Severity.INFO, RulePage.Kind.HOUSE, Optional.empty(), "Quote",
                    Map.of("Why", "Test", "Remedy", "None", "Source", "Test"), "");
        }

        @Override
        public Stream<Problem> check(Facts facts) {
            return StoredValues.of(facts.topology()).stream().map(value -> value.name() + " is " + value.text() + ".")
                    .map(text -> Problem.of(text).because(text).fix(Edit.of(text, design -> design)));
        }
    }

    private static Map<String, String> values(String cib) throws UnusableFileException {
        XmlElement configuration = XmlText.parse(cib).all().filter(each -> each.name().equals("configuration")).findFirst().orElseThrow();
        Map<String, String> values = new TreeMap<>();
        for (Map.Entry<ObjectKey, Map<ValueKey, String>> object : ConfigurationValues.of(configuration).entrySet()) {
            object.getValue().forEach((key, value) -> values.put(object.getKey().title() + " " + key.label(), value));
        }
        return values;
    }

    /// Returns the text that each placeholder replaced, by the variable of the secret.
    private static Map<String, String> secrets(Map<String, String> exported, Map<String, String> original) {
        Map<String, String> secrets = new TreeMap<>();
        exported.forEach((key, value) -> {
            List<String> names = PLACEHOLDER.matcher(value).results().map(found -> found.group(1)).toList();
            String pattern = PLACEHOLDER.matcher(Pattern.quote(value)).replaceAll(Matcher.quoteReplacement("\\E(.+?)\\Q"));
            Matcher parts = Pattern.compile(pattern).matcher(original.getOrDefault(key, value));
            assertThat(parts.matches()).as(key + ": " + value).isTrue();
            for (int i = 0; i < names.size(); i++) {
                secrets.put("SECRET_" + names.get(i).toUpperCase(Locale.ROOT).replaceAll("\\W", "_"), parts.group(i + 1));
            }
        });
        return secrets;
    }
}
