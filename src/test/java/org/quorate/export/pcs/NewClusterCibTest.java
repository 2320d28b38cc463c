package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.RealTool.Outcome;
import org.quorate.cli.Answer;
import org.quorate.export.cib.PacemakerTarget;
import org.quorate.export.crmsh.CrmshLoad;
import org.quorate.model.Distribution;

/// Real tools run each kind of script on the CIB with which a distribution starts. The file `live.xml` stands for the cluster.
class NewClusterCibTest {

    private static final String STICKINESS = "resource-stickiness";
    private static final String RHEL = "RHEL 9.2";
    private static final String APP = "{primitive: app, agent: \"ocf:pacemaker:Dummy\"}";
    private static final String CHANGED_APP = "{primitive: app, agent: \"ocf:pacemaker:Dummy\", parameters: {fake: x}}";
    private static final String OWN_STICKINESS = "{resource-stickiness: 100}";
    private static final String NO_DEFAULTS = "{}";

    @TempDir
    private Path folder;

    /// The kinds of scripts that deploy a whole design.
    enum Kind {
        GUARDED,
        EMBEDDED,
        PLAIN,
        CRMSH
    }

    @BeforeAll
    static void requireTools() {
        RealTool.require("pcs");
    }

    /// One release for each CIB with which a supported distribution starts.
    static List<String> platforms() {
        Map<String, String> byCib = new LinkedHashMap<>();
        Distribution.offered().forEach(release -> byCib.putIfAbsent(newCib(release), release.title()));
        return List.copyOf(byCib.values());
    }

    /// The schema is limited to that of Pacemaker 2.1.5, which runs these tests.
    private static String newCib(Distribution release) {
        String newest = PacemakerTarget.find(release.pacemaker()).orElseThrow().schema();
        String schema = newest.matches("pacemaker-3\\.\\d") ? newest : "pacemaker-3.9";
        String defaults = Optional.ofNullable(release.defaults().get(STICKINESS)).map("""
                <rsc_defaults><meta_attributes id="build-resource-defaults">
                <nvpair id="build-resource-stickiness" name="resource-stickiness" value="%s"/></meta_attributes></rsc_defaults>
                """::formatted).orElse("");
        return """
                <cib crm_feature_set="3.16.1" validate-with="%s" admin_epoch="0" epoch="4" num_updates="0"><configuration><crm_config/>
                <nodes><node id="1" uname="oak1"/><node id="2" uname="oak2"/><node id="3" uname="oak3"/></nodes>
                <resources/><constraints/>%s</configuration><status/></cib>
                """.formatted(schema, defaults);
    }

    @Test
    void theCibOfRhelIsTheOneInPacemakersSource() throws IOException {
        String recorded = Files.readString(Path.of("src/test/resources/cases/upstream/new-rhel-cib.xml"));

        assertThat(Comparison.built(newCib(release(RHEL)))).isEqualTo(Comparison.built(recorded));
    }

    @ParameterizedTest
    @MethodSource("platforms")
    void eachScriptBuildsTheDesignAndKeepsTheDefault(String platform) throws IOException {
        String design = design("design.yaml", platform, NO_DEFAULTS, APP);
        Optional<String> assumed = Optional.ofNullable(release(platform).defaults().get(STICKINESS));

        for (Kind kind : List.of(Kind.GUARDED, Kind.EMBEDDED, Kind.PLAIN)) {
            deploy(kind, design, platform);

            assertThat(stickiness()).as(kind.name()).isEqualTo(assumed.stream().toList());
            assertNoDrift(design);
        }
        String changed = design("changed.yaml", platform, NO_DEFAULTS, CHANGED_APP);
        change(live(), changed);

        assertThat(stickiness()).isEqualTo(assumed.stream().toList());
        assertNoDrift(changed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SLES 15 SP6", RHEL})
    void crmshKeepsTheDefaultBesideThoseOfTheDesign(String platform) throws IOException {
        String design = design("design.yaml", platform, "{migration-threshold: 3}", APP);

        deploy(Kind.CRMSH, design, platform);

        assertThat(stickiness()).isEqualTo(Optional.ofNullable(release(platform).defaults().get(STICKINESS)).stream().toList());
        assertNoDrift(design);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GUARDED", "EMBEDDED", "PLAIN", "CRMSH"})
    void theStickinessOfTheDesignReplacesTheDefault(Kind kind) throws IOException {
        deploy(kind, design("design.yaml", RHEL, OWN_STICKINESS, APP), RHEL);

        assertThat(stickiness()).containsExactly("100");
    }

    @Test
    void theDefaultDoesNotOverrideAConditionalStickiness() throws IOException {
        String defaults = "[{rule: {expressions: [{date: gt, start: 2020-01-01}]}, values: " + OWN_STICKINESS + "}]";

        deploy(Kind.PLAIN, design("design.yaml", RHEL, defaults, APP), RHEL);

        assertThat(stickiness()).containsExactly("100");
    }

    @Test
    void yesDoesNotChangeTheDefaultsOfExistingResources() throws IOException {
        deploy(Kind.EMBEDDED, design("design.yaml", RHEL, NO_DEFAULTS, APP), RHEL);
        String script = export(design("sticky.yaml", RHEL, OWN_STICKINESS, APP), "pcs", "--build", "cib");

        Outcome outcome = new ScriptRun(folder, script).run(Map.of(), "--offline", "live.xml", "--yes");

        assertThat(outcome.said()).contains("This plan changes existing objects");
        assertThat(stickiness()).containsExactly("1");
    }

    @Test
    void aDesignThatLosesItsStickinessReturnsToTheDefault() throws IOException {
        String sticky = design("sticky.yaml", RHEL, OWN_STICKINESS, APP);
        deploy(Kind.EMBEDDED, sticky, RHEL);

        change(sticky, design("design.yaml", RHEL, NO_DEFAULTS, APP));

        assertThat(stickiness()).containsExactly("1");
    }

    @Test
    void aChangeNeverAddsTheDefault() throws IOException {
        deploy(Kind.EMBEDDED, design("debian.yaml", "Debian 12", NO_DEFAULTS, APP), "Debian 12");
        String changed = design("changed.yaml", RHEL, NO_DEFAULTS, CHANGED_APP);

        for (String earlier : List.of(live(), design("design.yaml", RHEL, NO_DEFAULTS, APP))) {
            assertThat(Answer.to("diff", earlier, changed, "--format", "pcs").out()).contains("fake=x").doesNotContain(STICKINESS + "=");
        }
    }

    @Test
    void anImportDoesNotCopyTheDefaultIntoTheDesign() throws IOException {
        String design = design("design.yaml", RHEL, NO_DEFAULTS, APP);
        deploy(Kind.EMBEDDED, design, RHEL);

        Answer answer = Answer.to("import", live(), "-o", design);

        assertThat(answer.code()).as(answer.err()).isZero();
        assertThat(Files.readString(Path.of(design))).doesNotContain(STICKINESS);
    }

    @Test
    void theCibExportHasTheDefaultOfEachReleaseButAFragmentHasNone() throws IOException {
        for (Distribution release : Distribution.offered()) {
            String design = design("design.yaml", release.title(), NO_DEFAULTS, APP);

            assertThat(Answer.to("export", design, "--format", "cib").out().contains(STICKINESS)).as(release.title())
                    .isEqualTo(release.defaults().containsKey(STICKINESS));
        }
        for (String format : List.of("cib", "pcs", "crmsh")) {
            assertThat(export(design("design.yaml", RHEL, "{migration-threshold: 3}", APP), format, "--section", "rsc_defaults"))
                    .contains("migration-threshold").doesNotContain(STICKINESS, "build-resource-defaults");
        }
    }

    @Test
    void aChangeIsPredictedWithoutADefaultThatTheClusterLacks() throws IOException {
        deploy(Kind.EMBEDDED, design("debian.yaml", "Debian 12", NO_DEFAULTS, APP), "Debian 12");
        RealTool.require("crm_simulate").run(folder, "-x", "live.xml", "-q", "1", "-u", "oak1", "-u", "oak2", "-u", "oak3", "-S", "-O",
                "live.xml");
        Path changed = Path.of(design("changed.yaml", RHEL, NO_DEFAULTS, APP));
        Files.writeString(changed, Files.readString(changed) + "  constraints: [{location: near, resource: app, node: oak2, score: 1}]\n");

        assertThat(Answer.to("diff", live(), changed.toString(), "--format", "pcs").out()).contains("Pacemaker moves app");
    }

    private void deploy(Kind kind, String design, String platform) throws IOException {
        Files.writeString(Path.of(live()), newCib(release(platform)));
        switch (kind) {
            case GUARDED -> run(export(design, "pcs"), "--offline", "live.xml", "--yes");
            case EMBEDDED -> run(export(design, "pcs", "--build", "cib"), "--offline", "live.xml", "--yes");
            case PLAIN -> build(export(design, "pcs", "--style", "plain"));
            case CRMSH -> {
                RealTool.requireAsRoot("crm");
                Path file = Files.writeString(folder.resolve("design.crm"), export(design, "crmsh"));
                run("export CIB_file=$PWD/live.xml; " + CrmshLoad.command(Files.readString(file), "design.crm"));
            }
        }
    }

    private void change(String earlier, String later) throws IOException {
        build(Answer.to("diff", earlier, later, "--format", "pcs", "--target", "pcs-0.11").out());
    }

    private void build(String script) throws IOException {
        run(script, "build", "live.xml");
        Files.writeString(Path.of(live()), Files.readString(folder.resolve("new.xml")));
    }

    private void run(String script, String... arguments) {
        Outcome outcome = new ScriptRun(folder, script).run(Map.of(), arguments);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
    }

    private void assertNoDrift(String design) {
        for (Answer answer : List.of(Answer.to("diff", live(), design), Answer.to("diff", design, live()))) {
            assertThat(answer.out()).contains("No configuration differences");
        }
    }

    /// The values in the order of the CIB.
    private List<String> stickiness() throws IOException {
        return Comparison.built(Files.readString(Path.of(live()))).lines().filter(line -> line.contains(STICKINESS))
                .map(line -> line.replaceAll("\\D", "")).toList();
    }

    private static String export(String design, String format, String... options) {
        List<String> words = new ArrayList<>(List.of("export", design, "--format", format, "--target", "pcs-0.11"));
        words.addAll(List.of(options));
        Answer answer = Answer.to(words.toArray(String[]::new));
        assertThat(answer.code()).as(answer.err()).isZero();
        return answer.out();
    }

    private String design(String file, String platform, String defaults, String resource) throws IOException {
        return Files.writeString(folder.resolve(file), """
                quorate: 6
                cluster:
                  name: oak
                  nodes: [{node: oak1..oak3, addresses: ["198.51.100.{n}"], platform: %s}]
                  properties: {stonith-enabled: false}
                  resourceDefaults: %s
                  resources: [%s]
                """.formatted(platform, defaults, resource)).toString();
    }

    private String live() {
        return folder.resolve("live.xml").toString();
    }

    private static Distribution release(String platform) {
        return Distribution.find(platform).orElseThrow();
    }
}
