package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.RealTool;
import org.quorate.cli.output.Streams;
import org.quorate.lesson.Progress;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The command's contract: what it prints, and how it ends.
class CommandsTest {

    private static final String EXAMPLE = "src/test/resources/cib-examples/02-remote-guest.xml";

    @TempDir
    private Path folder;

    record Outcome(int code, String out, String err) {
    }

    /// Creates the commands without a file for the progress in lessons.
    static Commands commands(Streams streams) {
        return new Commands(streams, new Progress(Optional.empty()));
    }

    static Outcome run(String... arguments) {
        return runWith("", arguments);
    }

    static Outcome runWith(String input, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Streams streams = new Streams(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8), false);
        int code = commands(streams).run(arguments);
        return new Outcome(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    @Test
    void whatCannotBeExportedLeavesTheFileThatIsThere() throws IOException {
        Files.writeString(folder.resolve("corosync.conf"), "totem {\n}\n");

        Outcome outcome = run("export", EXAMPLE, "--format", "corosync", "-o", file("corosync.conf"));

        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.err()).contains("not exported: ", "corosync.conf", "Nothing was exported");
        assertThat(folder.resolve("corosync.conf")).hasContent("totem {\n}\n");
    }

    @Test
    void everyNameIsASubcommand() {
        assertThat(commands(Streams.standard()).commandLine(Commands.names()).getSubcommands().keySet())
                .containsExactlyInAnyOrderElementsOf(Commands.names());
    }

    @Test
    void theLaunchersRehearsalRunsEachCommandToItsEnd() throws IOException {
        assertThat(Files.readString(Path.of("packaging/source-tree.bash"))).contains(Rehearsal.class.getName() + " ");
        Streams streams = new Streams(new ByteArrayInputStream(new byte[0]), new PrintStream(new ByteArrayOutputStream()), new PrintStream(new ByteArrayOutputStream()), false);
        assertThat(Rehearsal.run(commands(streams), List.of("src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "samples/review-me"))).containsExactly(0, 1, 0, 0, 0, 0, 1);
    }

    @Test
    void filesOpenTheWindowAndEverythingElseIsACommand() {
        assertThat(Commands.isCommand(List.of())).isFalse();
        assertThat(Commands.isCommand(List.of("src/test/resources/fixed-designs/two-node-qdevice.yaml"))).isFalse();
        assertThat(Commands.isCommand(List.of("check", "design.yaml"))).isTrue();
        assertThat(Commands.isCommand(List.of("--version"))).isTrue();
    }

    @Test
    void answersWhatItIs() {
        Outcome version = run("--version");
        assertThat(version.code()).isZero();
        assertThat(version.out()).startsWith("Quorate ");
    }

    @Test
    void templatesAreListedAndUsed() {
        assertThat(run("new").out()).contains("two-node-qdevice", "three-node-remotes-guests", "stretched-two-site", "scale-out-16-64-64", "--set guests=64");
        assertThat(run("new", "-o", file("d.yaml")).err()).contains("No design was created");
        assertThat(run("new", "--quiet", "--template", "two-node-qdevice", "-o", file("d.yaml"))).isEqualTo(new Outcome(0, "", ""));
        assertThat(run("check", "--fail-on", "warning", file("d.yaml")).code()).isZero();
    }

    @Test
    void aNewDesignOverwritesNothing() throws IOException {
        Files.writeString(folder.resolve("d.yaml"), "mine");
        Outcome refused = run("new", "--template", "two-node-qdevice", "-o", file("d.yaml"));
        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).contains("already exists");
        assertThat(folder.resolve("d.yaml")).hasContent("mine");
    }

    @Test
    void findingsMakeTheExitCode() {
        assertThat(run("check", EXAMPLE).code()).isEqualTo(1);
        assertThat(run("new", "--template", "two-node-qdevice", "-o", file("d.yaml")).code()).isZero();
        assertThat(run("check", file("d.yaml")).code()).isZero();
    }

    @Test
    void findingsAsJsonHaveTheDocumentedForm() throws IOException {
        JsonNode report = new ObjectMapper().readTree(run("check", EXAMPLE, "--format", "json").out());

        assertThat(report.propertyNames()).containsExactly("findings", "accepted", "unjudged", "goals", "summary");
        assertThat(report.get("summary").propertyNames()).containsExactly("error", "warning", "info");
        assertThat(report.get("findings")).isNotEmpty().allSatisfy(finding -> assertThat(finding.propertyNames())
                .containsExactly("rule", "severity", "title", "message", "objects", "file", "line", "column", "because", "harm", "correction", "why", "fix", "fixable", "source"));
        assertThat(report.get("summary").get("error").asInt()).isPositive();
    }

    @Test
    void ofSeveralDesignsEachFindingNamesItsOwn() throws IOException {
        JsonNode report = new ObjectMapper().readTree(run("check", EXAMPLE, EXAMPLE, "--format", "json").out());
        assertThat(report.get("findings")).allSatisfy(finding -> assertThat(finding.get("design").asString()).isEqualTo(EXAMPLE));
    }

    @Test
    void findingsForOtherPrograms() throws IOException {
        assertThat(run("check", EXAMPLE, "--format", "github").out()).contains("::error file=" + EXAMPLE + ",line=36,title=FEN-04");
        JsonNode sarif = new ObjectMapper().readTree(run("check", EXAMPLE, "--format", "sarif").out());
        assertThat(sarif.at("/version").asString()).isEqualTo("2.1.0");
        assertThat(sarif.at("/runs/0/results")).isNotEmpty();
    }

    @Test
    void theRealToolsAreAskedOnRequest() {
        RealTool.require("crm_verify");
        RealTool.require("corosync");
        Outcome fine = run("check", "--tools", "src/test/resources/fixed-designs/two-node-qdevice.yaml");
        assertThat(fine.out()).doesNotContain("crm_verify").doesNotContain("corosync");
        assertThat(fine.code()).isZero();
        assertThat(run("check", "--tools", "src/test/resources/cib-examples/fail-dangling-ref.xml").out()).contains("crm_verify");
    }

    @Test
    void aLogFileThatThisMachineCannotWriteIsNoFault() {
        RealTool.require("corosync");
        Outcome outcome = runWith("""
                totem {
                    version: 2
                    cluster_name: shop
                }
                nodelist {
                    node {
                        ring0_addr: 192.0.2.1
                        name: n1
                        nodeid: 1
                    }
                }
                logging {
                    to_logfile: yes
                    logfile: /no/such/folder/corosync.log
                }
                """, "check", "--tools", "-");

        assertThat(outcome.out()).startsWith("Check ").doesNotContainPattern("error +corosync");
    }

    @Test
    void aNameThatThisMachineDoesNotKnowIsNoFault() {
        RealTool.require("crm_verify");
        RealTool.require("corosync");
        // too long for the resolver to ask anybody
        String name = "n".repeat(70);
        Outcome outcome = runWith("pcs cluster setup shop n1 addr=%s\n".formatted(name), "check", "--tools", "-");

        assertThat(outcome.out()).contains("info corosync: ", name).doesNotContainPattern("error +corosync");
    }

    @Test
    void anUpgradeIsJudgedBefore() {
        String old = "src/test/resources/cases/dropped-by-pacemaker3.yaml";
        assertThat(run("check", old).out()).doesNotContain("pacemaker-3.0");
        assertThat(run("check", old, "--target", "pacemaker-3.0").out()).containsPattern("warning pacemaker-3.0: .*Pacemaker 3.0");
        assertThat(run("check", old, "--target", "pacemaker-9").err()).contains("pacemaker-2.0, pacemaker-2.1, pacemaker-3.0");
        assertThat(run("export", old, "--format", "cib", "--target", "pacemaker-3.0").err()).contains("not exported: ", "converted: ");
    }

    @Test
    void rulesAreListedAndExplained() throws IOException {
        JsonNode rules = new ObjectMapper().readTree(run("rules", "--format", "json").out());
        assertThat(rules.size()).isGreaterThanOrEqualTo(60);
        assertThat(rules).allSatisfy(rule -> assertThat(rule.propertyNames()).containsExactly("id", "title", "severity", "harm", "summary", "source"));
        assertThat(run("explain", "fen-03").out()).startsWith("# FEN-03 ");
        assertThat(run("explain", "FEN-99").code()).isEqualTo(2);
    }

    @Test
    void anImportIsFixedAndExported() {
        assertThat(run("import", EXAMPLE, "-o", file("d.yaml")).code()).isZero();
        Outcome fixed = run("fix", file("d.yaml"), "-o", file("fixed.yaml"));
        assertThat(fixed.code()).isZero();
        assertThat(fixed.err()).isNotEmpty();
        assertThat(run("export", file("fixed.yaml"), "--format", "cib").out()).contains("<cib ", "id=\"vm1\"");
        assertThat(run("export", file("fixed.yaml"), "--format", "pcs", "-o", file("script")).code()).isZero();
        assertThat(folder.resolve("script")).isExecutable().content().startsWith("#!/usr/bin/env bash");
    }

    @Test
    void anImportAgainChangesNothing() throws IOException {
        run("import", EXAMPLE, "-o", file("d.yaml"));
        String before = Files.readString(folder.resolve("d.yaml"));
        assertThat(run("import", EXAMPLE, "-o", file("d.yaml")).err()).contains("Nothing changed");
        assertThat(folder.resolve("d.yaml")).hasContent(before);
    }

    @Test
    void aFileIsFormattedOnlyWhenAsked() throws IOException {
        String byHand = "# sites\nquorate: 1\ntopology: {sites: [{name: 'a'}]} # ours\n";
        Path design = Files.writeString(folder.resolve("d.yaml"), byHand);

        assertThat(run("layout", file("d.yaml")).code()).isZero();
        assertThat(run("format", "--check", file("d.yaml"))).isEqualTo(new Outcome(1, "",
                file("d.yaml") + " is not formatted. Run 'quorate format' on it.\n"));
        assertThat(design).hasContent(byHand);

        assertThat(run("format", file("d.yaml"))).isEqualTo(new Outcome(0, "", ""));
        assertThat(design).content().isEqualTo("# sites\n\nquorate: 9\n\ntopology: # ours\n  sites:\n    - {name: a}\n");
        assertThat(run("format", "--check", file("d.yaml"))).isEqualTo(new Outcome(0, "", ""));
        assertThat(run("format", EXAMPLE).err()).contains("is not a design file");
    }

    @Test
    void theStandardStreamsAreFilesToo() {
        String design = run("new", "--template", "two-node-qdevice", "-o", "-").out();
        assertThat(runWith(design, "check", "-").code()).isZero();
        assertThat(runWith(design, "layout", "-", "-o", "-").out()).isEqualTo(design);
    }

    @Test
    void anImportedFileIsNeverOverwrittenByADesign() throws IOException {
        Path cib = Files.copy(Path.of(EXAMPLE), folder.resolve("cib.xml"));
        Outcome refused = run("fix", cib.toString());
        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).contains("not overwritten");
        assertThat(cib).hasSameTextualContentAs(Path.of(EXAMPLE));
    }

    @Test
    void unusableInputIsOneClearMessage() throws IOException {
        Files.writeString(folder.resolve("bad.yaml"), "quorate: 1\ndesign:\n  titel: x\n");
        Outcome bad = run("check", file("bad.yaml"));
        assertThat(bad.code()).isEqualTo(2);
        assertThat(bad.err()).startsWith(file("bad.yaml") + ":3:3: ");
        Outcome missing = run("check", file("none.yaml"));
        assertThat(missing.code()).isEqualTo(2);
        assertThat(missing.err()).contains("none.yaml").hasLineCount(1);
        assertThat(run("check").code()).isEqualTo(2);
        assertThat(run("export", EXAMPLE, "--format", "docx").err()).contains("docx", "pcs, cib, crmsh, ansible, corosync, svg");
    }

    @Test
    void whatTheProgramCannotMendIsSaidToo() throws IOException {
        Files.writeString(folder.resolve("rack.yaml"),
                "quorate: 2\ntopology:\n  racks: [{name: r}]\n  hosts: [{name: n1..n3, place: r}]\ncluster:\n  nodes: [{node: n1..n3}]\n");
        String fix = Answer.to("check", file("rack.yaml"), "--format", "json").field("DOM-01", "fix");
        assertThat(fix).isNotBlank();
        assertThat(run("check", file("rack.yaml")).out()).containsIgnoringWhitespaces("DOM-01", "Manual fix: " + fix.split("[`*\n]", 2)[0]);
    }

    @Test
    void aFileThatIsNoDesignHidesNothingOfTheOthers() throws IOException {
        Files.writeString(folder.resolve("bad1.yaml"), "quorate: 1\nx: 1\n");
        Files.writeString(folder.resolve("bad2.yaml"), "quorate: 1\ny: 1\n");
        Outcome outcome = run("check", file("bad1.yaml"), EXAMPLE, file("bad2.yaml"), "--format", "github");
        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.err()).contains("bad1.yaml:2:1: x is", "bad2.yaml:2:1: y is");
        assertThat(outcome.out()).contains("file=" + EXAMPLE, "bad1.yaml,line=2,col=1,title=", "bad2.yaml,line=2,col=1,title=");
    }

    @Test
    void anAmbiguousNameListsTheChoices() {
        Outcome ambiguous = run("export", EXAMPLE, "--format", "svg", "--select", "node1");
        assertThat(ambiguous.code()).isEqualTo(2);
        assertThat(ambiguous.err()).contains("host:node1").contains("node:node1");
    }

    @Test
    void inTheConfigurationANameMeansTheNode() {
        String library = "src/test/resources/cases/changes/newer-remote.yaml";
        for (String format : List.of("cib", "pcs", "crmsh")) {
            assertThat(run("export", library, "--format", format, "--select", "elm").out()).contains("/etc/libvirt/qemu/elm.xml");
            assertThat(run("export", library, "--format", format, "--select", "dune").out()).contains("10.61.0.21");
        }
        assertThat(run("export", library, "--format", "cib", "--select", "ash").out()).contains("uname=\"ash\"").doesNotContain("birch");
        assertThat(run("export", library, "--format", "cib", "--select", "dune", "--with-needs"))
                .isEqualTo(run("export", library, "--format", "cib", "--select", "resource:dune", "--with-needs"))
                .satisfies(outcome -> assertThat(outcome.err()).doesNotContain("not in this section"));
    }

    @Test
    void aNodeIsSelectedWithItsAttributesAndByTheNameOfItsHost(@TempDir Path folder) throws IOException {
        String design = Files.writeString(folder.resolve("far.yaml"), """
                quorate: 1
                topology: {hosts: [{name: box}]}
                cluster:
                  nodes: [{node: one}, {entry: far, attributes: {room: 7}}]
                  resources: [{primitive: far, agent: "ocf:pacemaker:remote", machine: box}]
                """).toString();
        for (String name : List.of("far", "box")) {
            assertThat(run("export", design, "--format", "cib", "--select", name).out())
                    .contains("<primitive id=\"far\"", "name=\"room\"");
        }
    }

    @Test
    void objectsAreSelectedByNameOrIdAndBringWhatTheyNeed() {
        String sample = "src/test/resources/fixed-designs/three-node-remotes-guests.yaml";
        assertThat(run("export", sample, "--format", "cib", "--select", "web-1").err()).contains("merges by ID and removes nothing");
        assertThat(run("export", sample, "--format", "cib", "--section", "resources").err()).contains("replaces the whole section");
        assertThat(run("export", sample, "--format", "crmsh").err()).contains("replaces whole objects");
        assertThat(run("export", sample, "--format", "cib", "--select", "web-1").out()).contains("id=\"web-1\"").doesNotContain("vm-guest1", "rsc_location");
        assertThat(run("export", sample, "--format", "cib", "--select", "resource.web-1", "--with-needs").out()).contains("id=\"web-1\"", "vm-guest1", "web-1-on-guest1");
        assertThat(run("export", sample, "--format", "pcs", "--select", "web-1", "--with-needs").out())
                .contains("if exists 'resource web-1'", "vm-guest1").doesNotContain("if exists 'resource vm-guest1'");
        assertThat(run("export", sample, "--format", "cib", "--with-needs").err()).contains("--with-needs applies only together with --select.");
    }

    @Test
    void escapeSequencesOfAFileDoNotReachTheTerminal() throws IOException {
        String hostile = Files.readString(Path.of(EXAMPLE)).replace("vm-opaque", "vm&#x9b;31m");
        Files.writeString(folder.resolve("cib.xml"), hostile);
        Outcome outcome = run("check", file("cib.xml"));
        assertThat(outcome.out() + outcome.err()).doesNotContain("\u009b").doesNotContain("\u001b");
    }

    private static final String SMALL = """
            quorate: 1
            topology:
              hosts: [{name: h1}, {name: h2}, {name: h3}]
            cluster:
              nodes: [{node: n1, nodeId: 1, machine: h1}, {node: n2, nodeId: 2, machine: h2}, {node: n3, nodeId: 3, machine: h3}]
              resources:
                - {primitive: web, agent: "ocf:heartbeat:Dummy"}
                - {primitive: fence-all, agent: "stonith:fence_vmware_rest", parameters: {ip: vcenter, username: u, password_script: /p, ssl: 1, pcmk_host_list: "n1 n2 n3"}}
              constraints:
                - {location: l1, resource: web, node: n1, score: 100}
                - {location: l2, resource: web, node: n2, score: 50}
            scenarios:
              - scenario: one
                steps: [[h1]]
                expect: {quorate: true, runs: {web: n2}, fenced: [n1]}
              - scenario: two
                steps: [["fail:h1"], ["fail:h2"]]
                expect: {quorate: true, runs: {web: any}}
            """;

    @Test
    void predictsWhatAFailureDoes() {
        Outcome outcome = runWith(SMALL, "simulate", "-", "--fail", "h1");

        assertThat(outcome.code()).isZero();
        assertThat(outcome.out()).startsWith("If h1 fails, web is down for about 15 s.\nAssumption: ").doesNotContain("fence-all  n2")
                .containsPattern("\nweb +n1 +n2 +15 s +110 s +n1 is down\n").containsPattern("\nn1 +fence-all +-\n");
        assertThat(runWith(SMALL, "simulate", "-", "--fail", "h1", "--verbose").out()).containsPattern("\nfence-all +n2 +n3 ")
                .containsPattern("\nh1 +n1\n").contains("[token 3650 ms + consensus 4380 ms]");
    }

    @Test
    void writesAPredictionInTheDocumentedForm() throws IOException {
        JsonNode json = new ObjectMapper().readTree(runWith(SMALL, "simulate", "-", "--do", "standby:n1", "--then", "h2,h3", "--format", "json").out());

        assertThat(json.propertyNames()).contains("failed", "partitions", "fenced", "placement", "lost", "engine");
        assertThat(json.get("failed")).extracting(JsonNode::asString).containsExactly("h2", "h3");
        assertThat(json.get("partitions").get(0).toString()).isEqualTo("{\"nodes\":[\"n1\"],\"votes\":1,\"quorum\":2,\"quorate\":false,\"acts\":false,\"why\":\"1 vote, 2 required\",\"reason\":\"too-few\"}");
        assertThat(json.get("placement").get("web").isNull()).isTrue();
        assertThat(json.get("lost")).extracting(JsonNode::asString).contains("web");
        assertThat(json.get("steps").get(0).get("placement").get("web").asString()).isEqualTo("n2");
    }

    @Test
    void whatHasTheSameReasonIsSaidTogether() {
        assertThat(Answer.to("simulate", "src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--do", "sw-1", "--then", "sw-2", "--verbose").out())
                .containsPattern("\nfence-node1 +node1 +stopped .*SBD has reset node1\n");
        assertThat(run("simulate", "src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--fail", "pdu-b1,pdu-b2", "--verbose").out())
                .containsPattern("\nhost:node2/psu2 +host:node2, host:node2/bmc\n");
    }

    @Test
    void aScenarioIsATestOfTheDesign() {
        assertThat(runWith(SMALL, "simulate", "-", "--scenario", "one").code()).isZero();
        Outcome missed = runWith(SMALL, "simulate", "-", "--scenario", "two");
        assertThat(missed.code()).isEqualTo(1);
        assertThat(missed.out()).startsWith("Scenario \"two\" failed: 2 of 2 expectations not met.\nAfter 2 steps, ")
                .contains("NOT MET  quorum is kept, but it is lost", "NOT MET  web runs, but it is stopped");
    }

    @Test
    void aScenarioCanAskForNobodyFencedAndForATime() {
        String design = SMALL.replace("quorate: 1", "quorate: 2").replace("fenced: [n1]}", "within: 12}")
                .replace("runs: {web: any}}", "nobodyFenced: true, within: 600}");

        assertThat(runWith(design, "simulate", "-", "--scenario", "one").out()).contains("NOT MET  the cluster is stable within 12 s, but it takes 15 s");
        assertThat(runWith(design, "simulate", "-", "--scenario", "two").out())
                .contains("met      no node is fenced", "met      the cluster is stable within 600 s");
        assertThat(runWith(design.replace("[[\"fail:h1\"], [\"fail:h2\"]]", "[[h1]]"), "simulate", "-", "--scenario", "two").out())
                .contains("NOT MET  no node is fenced, but n1 must be fenced");
    }

    @Test
    void aWaiverMayNameItsObjectOrGiveTheId() throws IOException {
        String design = """
                quorate: 1
                cluster:
                  name: c
                  nodes: [{node: a, nodeId: 1}, {node: b, nodeId: 2}, {node: c, nodeId: 3}]
                  resources: [{primitive: x, agent: "ocf:pacemaker:Dummy"}, {primitive: y, agent: "ocf:heartbeat:Dummy"}]
                settings:
                  waivers: [{rule: RES-24, object: x, reason: by name}, {rule: RES-24, object: resource.y, reason: by id}]
                """;
        assertThat(Answer.typing(design.replace("object: x", "object: z"), "check", "-", "--format", "json").objects("RES-24")).containsExactly("x");
        assertThat(runWith(design, "check", "-").out()).contains("Accepted RES-24").doesNotContain("warning RES-24");
    }

    @Test
    void withoutAnEventItSaysWhereEverythingRuns() {
        Outcome outcome = run("simulate", "samples/review-me");

        assertThat(outcome.code()).isZero();
        assertThat(outcome.out()).startsWith("Without any event, apache stays stopped.\n").contains("NET-04", "\nQuorum: held by shop1, shop2, shop3 and shop4")
                .containsPattern("\nshop2 +vm-web, db\n").containsPattern("\ndb +postgres\n")
                .containsPattern("\napache +Colocation constraints leave no eligible node\n");
        assertThat(run("simulate", "src/test/resources/fixed-designs/two-node-qdevice.yaml", "--format", "json").out()).contains("\"placement\" : {");
    }

    @Test
    void refusesEventsThatAreNone() {
        assertThat(runWith(SMALL, "simulate", "-", "--scenario", "x")).isEqualTo(new Outcome(2, "", "quorate: Scenario x does not exist. Available scenarios: one; two\n"));
        assertThat(runWith(SMALL, "simulate", "-", "--fail", "h1,,h2").err()).isEqualTo("quorate: An event is empty. Remove the extra comma.\n");
        assertThat(runWith(SMALL, "simulate", "-", "--fail", "it's").err()).isEqualTo("quorate: The design has no object named it's that can fail.\n");
        assertThat(runWith(SMALL, "simulate", "-", "--fail", "h9")).isEqualTo(new Outcome(2, "", "quorate: The design has no object named h9 that can fail. Did you mean h1?\n"));
    }

    @Test
    void guestsAreFencedWithTheirHosts() throws IOException {
        assertThat(run("sweep", "src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--verbose").out())
                .containsPattern("\nremote2 +1 +fence-remote2 +works\n +2 +fence-pdu-b1 \\+ fence-pdu-b2 +works\n +3 +watchdog +only if")
                .containsPattern("\nguest1.*guest4 +- +recovery of the VM +works\n").containsPattern("\n0 +LOST +site hall-1\n");
        assertThat(new ObjectMapper().readTree(run("sweep", "src/test/resources/fixed-designs/three-node-remotes-guests.yaml", "--format", "json").out()).get("fencing").get(5).toString())
                .isEqualTo("{\"node\":\"guest1\",\"kind\":\"guest node\",\"verdict\":\"works\",\"reasons\":[],\"causes\":[],\"vm\":\"vm-guest1\",\"hosts\":[\"node1\",\"node2\",\"node3\"]}");
    }

    @Test
    void theSweepNamesTheFailuresThatPreventFencing() {
        String design = """
                quorate: 4
                topology:
                  feeds: [{name: a}, {name: b}]
                  networks: [{name: lan, purpose: management}]
                  switches: [{name: sw, networks: [lan]}]
                  hosts:
                    - {name: n1, supplies: [{source: a}, {source: b}], controller: {address: 192.0.2.1, port: {network: lan}}}
                    - {name: n2, supplies: [{source: a}, {source: b}], controller: {address: 192.0.2.2, port: {network: lan}}}
                cluster:
                  name: demo
                  nodes: [{node: n1}, {node: n2}]
                  resources:
                    - {primitive: f1, agent: 'stonith:fence_ipmilan', parameters: {ip: 192.0.2.1, pcmk_host_list: n1}}
                    - {primitive: f2, agent: 'stonith:fence_ipmilan', parameters: {ip: 192.0.2.2, pcmk_host_list: n2}}
                """;

        assertThat(runWith(design, "sweep", "-").out()).contains("2 of 2 can be fenced, unless the BMC or network fails too.");
    }

    @Test
    void sweepsThroughAllFailures() throws IOException {
        Outcome outcome = runWith(SMALL, "sweep", "-", "--order", "2");

        assertThat(outcome.code()).isZero();
        assertThat(outcome.out()).startsWith("1 of 2 scenarios is not as expected.").contains("""
                1 of 5 single failures leaves services stopped.
                4 combinations of failures stop further services or lose quorum.
                """).contains("""
                IMPACT        CAUSED BY ANY OF
                Quorum lost   h1 + h2; h1 + h3; h2 + h3
                Stopped: web  h1 + fence-all
                """, "3 of 3 can be fenced, under 3 conditions.");
        JsonNode json = new ObjectMapper().readTree(runWith(SMALL, "sweep", "-", "--format", "json").out());
        assertThat(json.get("failures").get(0).toString()).isEqualTo("{\"failed\":[\"h1\"],\"quorate\":true,\"unfenceable\":[],\"lost\":[],\"unavailable\":[],\"capacityLeft\":{},"
                + "\"recovery\":{\"typical\":14.53,\"bound\":109.58}}");
        assertThat(new ObjectMapper().readTree(runWith("node 1: a\nprimitive fs Filesystem params device=/dev/sdb1 directory=/srv fstype=xfs\n",
                "sweep", "-", "--format", "json").out()).at("/granted/storage/0").asString()).startsWith("The storage behind /dev/sdb1");
        assertThat(json.get("cutSets").propertyNames()).containsExactly("quorum", "fencing", "service");
        assertThat(json.get("cutSets").get("fencing").get("n1").toString()).isEqualTo("[[\"fence-all\"]]");
        assertThat(json.get("quorum").get("tolerated").asInt()).isEqualTo(1);
        assertThat(json.get("quorum").get("byCount").get(2).toString()).isEqualTo("{\"lost\":\"any 2 cluster nodes\",\"votes\":1,\"quorate\":false,\"why\":\"1 vote, 2 required\",\"reason\":\"too-few\"}");
        assertThat(json.get("fencing").get(0).get("ways").get(0).toString()).isEqualTo("{\"level\":\"\",\"devices\":[\"fence-all\"],\"verdict\":\"only if\","
                + "\"reasons\":[\"n1 is a virtual machine on the platform that fence-all controls\"],\"causes\":[\"wrong-machine\"]}");
        assertThat(runWith(SMALL, "sweep", "-", "--order", "4")).isEqualTo(new Outcome(2, "", "quorate: Invalid value for --order: 4. Use 1, 2 or 3.\n"));
    }

    @Test
    void sweepsSayTogetherWhatIsAlike() {
        String out = run("sweep", "src/test/resources/fixed-designs/scale-out-16-64-64.yaml").out();
        assertThat(out).contains("\nweb01 to web32 ", "\ndb33 to db64 ", "Not counted: 64 more failures").doesNotContain("\nguest33 ");
        assertThat(out.lines().dropWhile(line -> !line.contains("single failures")).takeWhile(line -> !line.startsWith("Quorum:")))
                .hasSizeBetween(1, 24);
        assertThat(Answer.to("sweep", "src/test/resources/fixed-designs/scale-out-16-64-64.yaml", "--verbose").out()).containsIgnoringWhitespaces(" san-1; host:node01/port1; individually: guest01, ");
    }

    @Test
    void sweepsThroughDesignsThatAreSmallOrEmpty() {
        assertThat(runWith("quorate: 1\n", "sweep", "-").out()).isEqualTo("""
                The design has no component that can fail.

                Quorum:   The design has no voting cluster node.
                Fencing:  No nodes.
                """);
        assertThat(runWith("quorate: 1\ncluster:\n  nodes:\n    - {node: only}\n", "sweep", "-").out())
                .contains("Quorum:   1 vote, 1 required.", "0 of 1 single failure leave", "1 causes loss of quorum");
    }

    @Test
    void aVeryLongNameDoesNotMakeEveryLineLong() {
        String out = runWith("quorate: 1\ncluster:\n  nodes:\n    - {node: n1}\n    - {id: long, node: %s}\n".formatted("n".repeat(300)), "sweep", "-", "--verbose").out();
        assertThat(out).containsPattern("\nn1 {4}- {6}- {14}cannot");
    }

    @Test
    void jsonSteersNoTerminal() throws IOException {
        String name = "\u009b2J\u202e\u00fc\ud83d\ude00";
        String out = runWith("quorate: 1\ncluster:\n  nodes:\n    - {id: n1, node: \"\\u009b2J\\u202e\u00fc\ud83d\ude00\"}\n", "sweep", "-", "--format", "json").out();
        assertThat(out).contains("\"\\u009b2J\\u202e\u00fc").doesNotContain("\u009b", "\u202e");
        assertThat(new ObjectMapper().readTree(out).get("failures").get(0).get("failed").get(0).asString()).isEqualTo(name);
    }

    @Test
    void whatIsSaidTwiceHappensOnce() {
        assertThat(runWith(SMALL, "simulate", "-", "--fail", "h1,h1")).isEqualTo(runWith(SMALL, "simulate", "-", "--fail", "h1"));
    }

    @Test
    void aCibIsNoPlaceForAFixedDesignEvenWithNothingToFix() {
        assertThat(run("fix", "src/test/resources/cases/cisco-ucs.xml").code()).isEqualTo(2);
        assertThat(run("fix", "src/test/resources/cases/cisco-ucs.xml", "--dry-run").code()).isZero();
    }
}
