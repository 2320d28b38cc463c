package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.effective.Observed;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.diff.Comparison;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.importing.source.Source;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Info;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Settings;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.Status;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

class ReportTextTest {

    /// Several tests read the report of one design.
    private static final Map<Design, Review> REVIEWS = new HashMap<>();
    private static final Map<Design, String> REPORTS = new HashMap<>();

    @AfterAll
    static void forgetReports() {
        REVIEWS.clear();
        REPORTS.clear();
    }

    private static Review review(Design design) {
        return REVIEWS.computeIfAbsent(design, ReportTextTest::newReview);
    }

    private static Review newReview(Design design) {
        return Review.of(design, DesignText.print(design, Comments.NONE), Optional.empty(), new Checker(RuleCatalogue.standard()));
    }

    private static String report(Design design) {
        return REPORTS.computeIfAbsent(design, _ -> ReportText.html(review(design)));
    }

    private static Design template(String name) {
        return FixedDesigns.named(name);
    }

    private static Document parsed(String html) throws IOException, SAXException, ParserConfigurationException {
        return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder()
                .parse(new InputSource(new StringReader(html.replace("<!DOCTYPE html>\n", ""))));
    }

    private static String text(String html) {
        return html.replaceAll("(?s)<style>.*?</style>|<svg.*?</svg>", "").replaceAll("<[^>]*>", "").replaceAll("\\s+", " ");
    }

    private static Finding finding(Design design, String rule) {
        return new Checker(RuleCatalogue.standard()).check(design).findings().stream().filter(each -> each.rule().equals(rule)).findFirst()
                .orElseThrow();
    }

    /// Returns a finding's message as [#text] returns it.
    private static String message(Design design, String rule) {
        return text(Html.escaped(finding(design, rule).message()));
    }

    private static String harm(Design design, String rule) {
        return text(Html.escaped(Wording.harm(finding(design, rule), RuleCatalogue.standard())));
    }

    @Test
    void aDesignWithoutErrorsHasProcedures() {
        assertThat(text(report(template("three-node-remotes-guests"))))
                .contains("Required decisions", "the cluster has no quorum", "Tolerated failures", "Acceptance tests",
                        "virsh destroy guest1", "node1 is fenced by node2 with fence-node1",
                        "must resolve node1 (10.0.0.11)", "All nodes can be fenced throughout",
                        "Buy: 5 network ports and 6 network cables.", "Link sw-2 to sw-1.", "Configure ring0 on sw-2.",
                        "Connect a second ring0 port of node1 to node3, remote1 and remote2 to sw-2.")
                .doesNotContain("Required fixes, worst first", "Outages in the current design");
    }

    @Test
    void theVerdictLeadsWithServicesAndAHarmlessFailureNamesTheLostRedundancy() {
        assertThat(text(report(template("three-node-remotes-guests")))).containsSubsequence("All services can stay down until repair",
                "Slowest automatic failover: if ", "is down for about 251", "Possibly slower: db-3", "design has 0 errors",
                "Rack rack-a, or host remote1, or port remote1/port1backup-1 stops", "Tolerated failures",
                "on one power supply and have lost fencing level 2");
    }

    @Test
    void aRecoveryThatTakesLongerThanAskedForIsToBeDecided() {
        assertThat(text(report(template("stretched-two-site")))).contains("Not ready: 2 of 2 services miss a goal",
                "Goal: survive any site failure within 180 s",
                "Plan to meet the goals", "Set concurrent-fencing=true");
    }

    @Test
    void errorsComeFirstAndAcceptNothing() throws IOException, UnusableFileException {
        Path folder = Path.of("samples", "review-me");
        Design design = Importer.read(List.of(named(folder.resolve("cib.xml")), named(folder.resolve("corosync.conf"))), false).design();
        assertThat(text(report(design)))
                .contains("Not ready: 11 errors, 2 warnings", "Resolve the 10 entries under Required fixes",
                        "Related: " + message(design, "FEN-03"),
                        "apache cannot run on any node", "shop4 cannot be fenced", "192.0.2.31 duplicate", "postgresocf:heartbeat:pgsql",
                        "This review does not accept the design")
                .doesNotContain("The same address appears", "Expected result", "Promised:");
    }

    @Test
    void whatTheErrorsDoAsFoundIsToldAfterTheyAreMended() throws IOException, UnusableFileException {
        Path folder = Path.of("samples", "review-me");
        Design found = Importer.read(List.of(named(folder.resolve("cib.xml")), named(folder.resolve("corosync.conf"))), false).design();
        Design mended = Designs.cluster().nodes(3).links(2).fenceEach().resource("web").design();

        assertThat(text(ReportText.html(review(mended).since(found, new Checker(RuleCatalogue.standard())))))
                .contains("Without the changes, the cluster does not start apache", harm(found, "REM-01"), harm(found, "REM-19"),
                        "Because of its findings (")
                .doesNotContain("REM-19: apache-with-vm");
        Finding unexplained = new Finding("REM-19", Severity.ERROR, "m", List.of(), List.of(), List.of());
        assertThat(Wording.harm(unexplained, RuleCatalogue.standard())).matches("In general: .+");
        assertThat(text(report(found))).contains("The predictions may be wrong");
    }

    private static NamedText named(Path file) throws IOException {
        return new NamedText(file.toString(), Files.readString(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-node-qdevice", "stretched-two-site", "scale-out-16-64-64"})
    void itIsOneWellFormedFileWithTheSameBytesEachTime(String template) throws IOException, SAXException, ParserConfigurationException {
        String report = report(template(template));
        assertThat(parsed(report).getDocumentElement().getTagName()).isEqualTo("html");
        assertThat(report).isEqualTo(ReportText.html(newReview(template(template)))).doesNotContain("%d", "%s", "%.");
        assertThat(report.replaceAll("http://www.w3.org/[\\w/]+", "")).as("nothing from outside").doesNotContain("http:", "https:",
                "<script", "<link");
    }

    @Test
    void namesStayTextAndPasswordsStayOut() throws IOException, SAXException, ParserConfigurationException {
        String hostile = "<script>alert(1)</script>&\"'";
        Design design = Designs.cluster().nodes(3).fence("f1", "fence_ipmilan").param("f1", "password", "hunter2").resource("web").design();
        Design named = design.withInfo(new Info(hostile + "\"} body{display:none", "", hostile, hostile, List.of(),
                Optional.empty(), Optional.empty()));
        String report = report(named);
        assertThat(parsed(report).getElementsByTagName("script").getLength()).isZero();
        assertThat(report).doesNotContain("hunter2", "<script>");
        assertThat(report.substring(report.indexOf("<style>"), report.indexOf("</style>"))).doesNotContain("body{display");
        assertThat(parsed(report).getElementsByTagName("h1").item(0).getTextContent()).startsWith(hostile);
    }

    @Test
    void itSaysWhatHasChangedByConsequence() {
        Design before = template("three-node-remotes-guests");
        Design after = Edit.remove("", List.of(ElementId.of("fence-node1"))).apply(before);
        Checker checker = new Checker(RuleCatalogue.standard());
        assertThat(text(ReportText.html(review(after).since(before, checker)))).contains("Changed since revision 1", "fence-node1");
        assertThat(text(ReportText.html(review(before).since(before, checker)))).contains("The configuration is unchanged.");
        assertThat(text(report(before))).doesNotContain("Changed since");
    }

    @Test
    void thePdfHasNumberedPagesAndHeadsOnEachOfThem() throws IOException {
        try (PDDocument pdf = Loader.loadPDF(ReportText.pdf(review(template("three-node-remotes-guests"))))) {
            String text = new PDFTextStripper().getText(pdf);
            assertThat(pdf.getNumberOfPages()).isBetween(5, 12);
            assertThat(text).contains("Page 2 of " + pdf.getNumberOfPages())
                    .containsSubsequence("Required decisions", "Accepted risks", "Page 2 of", "Required decisions (continued)");
            assertThat(text.split("Expected result", -1)).as("tests stand on several pages").hasSizeGreaterThan(3);
            assertThat(pdf.getPages()).as("the drawing has a page across")
                    .anyMatch(page -> page.getMediaBox().getWidth() > page.getMediaBox().getHeight());
        }
    }

    @Test
    void aPdfTellsWhichLettersItLacks() {
        Design design = Design.EMPTY.withInfo(new Info("数据-Ω", "", "", "", List.of(), Optional.empty(), Optional.empty()));
        assertThat(ReportText.missing(design, Path.of("x.PDF"))).hasValueSatisfying(text -> assertThat(text).contains(": 数据."));
        assertThat(ReportText.missing(design, Path.of("x.html"))).isEmpty();
    }

    private static Design imported(String text) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("file", text)), false).design();
    }

    @Test
    void withoutACibNothingIsReady() throws IOException, UnusableFileException {
        assertThat(text(report(imported(Files.readString(Path.of("src/test/resources/cases/n3.conf"))))))
                .contains("Not ready: cluster data is missing").doesNotContain("Ready for", "Tolerated failures", "Design accepted");
    }

    @Test
    void fencingIsSwitchedOnLast() {
        Design design = Designs.cluster().nodes(3).fence("f", "fence_ipmilan", "node1").resource("web").property("stonith-enabled", "false")
                .property("maintenance-mode", "true").property("no-quorum-policy", "ignore").design();

        String report = report(design);

        assertThat(Stream.of(report.split("<tr", -1)).filter(row -> row.contains("Fix last: ")).collect(Collectors.joining()))
                .contains("FEN-01", "maintenance").doesNotContain("QUO-22");
        assertThat(text(report)).containsPattern("under Required fixes\\. Fix entry \\d and entry \\d last, or the cluster acts on");
    }

    @Test
    void oldAndNewValuesAreListedWithoutPasswords() {
        Design before =
                Designs.cluster().nodes(3).resource("web").param("web", "password", "hunter2").property("batch-limit", "31").design();
        Design after =
                Designs.cluster().nodes(3).resource("web").param("web", "password", "hunter3").property("batch-limit", "47").design();

        assertThat(text(ReportText.html(review(after).since(before, new Checker(RuleCatalogue.standard())))))
                .contains("Changed settings", "batch-limit3147").doesNotContain("hunter");
    }

    @Test
    void anImportedDesignSaysWhereItBeganAndNoNoteIsLost() throws IOException, UnusableFileException {
        Review review = review(Importer.read(Source.read("src/test/resources/forms/archives/crm_report.tar.bz2").files(), false).design());

        assertThat(text(ReportText.html(review))).contains("CIB epoch 26", "only after you apply them", "Info findings")
                .contains(review.result().findings().stream().map(Finding::rule).toList());
    }

    /// The design is a fixed copy, so the limit applies to the report and not to the contents of a sample.
    @Test
    void aFixedLargeDesignHasAtMostTwelvePages() throws IOException {
        Review review = review(template("scale-out-16-64-64"));

        assertThat(text(report(review.design()))).contains("fence-node01 to fence-node04", "Reviewed by ___",
                "Goal: complete each failover within 300 s", "down for about 655 s",
                "Set concurrent-fencing=true", "Assumed concurrent-fencing=false", "10.0.0.11 to 10.0.0.14", "pdu-a1 / 1 to 4",
                "similar nodes, one at a time: node");
        try (PDDocument pdf = Loader.loadPDF(ReportText.pdf(review))) {
            assertThat(pdf.getNumberOfPages()).isLessThanOrEqualTo(12);
        }
    }

    @Test
    void aCorrectedDesignIsNotYetACorrectedCluster() throws IOException, UnusableFileException {
        Design design = sosreport();
        Design found =
                Importer.into(design, Importer.read(List.of(new NamedText("crm", "property stonith-enabled=false\n")), false)).design();

        assertThat(text(
                ReportText.html(review(design)
                        .since(found, Optional.of(found), List.of("case.tgz"), new Checker(RuleCatalogue.standard())))))
                .contains("after the next steps", "Apply the changes.", "As found in case.tgz, the cluster has 1 error",
                        "network interfaces of node2 and node3 are unknown", "192.0.2.11198.51.100.11");
    }

    @Test
    void aFindingThatGoesWithWhatIsToldOfAMachineIsStillNamed() throws IOException, UnusableFileException {
        Design alone = sosreport();
        Host host = alone.topology().named(Host.class, "node1").orElseThrow();
        Design told = alone.withTopology(alone.topology().withElements(alone.topology().elements().with(host.withPorts(List.of()))));
        assertThat(text(
                ReportText.html(review(told).since(told, Optional.of(alone), List.of("case.tgz"), new Checker(RuleCatalogue.standard())))))
                .contains("after the next steps", "Reconfigure the hosts", "0 errors and 5 warnings. The design assumes",
                        message(alone, "NET-16"),
                        "assume that the quorum device is reachable. The predictions may be wrong");
    }

    private static Design sosreport() throws IOException, UnusableFileException {
        return Importer.read(Source.read("src/test/resources/forms/archives/sosreport-node1-2026-01-01-example.tar.xz").files(), false)
                .design();
    }

    @Test
    void whatIsAcceptedLaterWasFoundAllTheSame() throws IOException, UnusableFileException {
        Design design = sosreport();
        Design accepted = design.withSettings(Settings.DEFAULT.withWaivers(List.of(new Settings.Waiver("FEN-38", Optional.empty(), "so"))));
        assertThat(text(ReportText
                .html(review(accepted).since(accepted, Optional.of(design), List.of("case.tgz"), new Checker(RuleCatalogue.standard())))))
                .contains("the cluster has 0 errors and 5 warnings. The design does not change the cluster.",
                        "The design has 0 errors, 4 warnings")
                .doesNotContain("changes are applied", "Apply the changes");
    }

    @Test
    void whatAnArchiveLeavesOpenIsNotTakenForGood() throws IOException, UnusableFileException {
        assertThat(text(report(sosreport()))).contains("Fencing of node1 to node3 is assumed to work",
                "A host loses power together with its BMC (node1)",
                "A host loses power together with its BMC (node2 and node3)", "Here a host failure is a crash of one node's VM",
                "one cluster node may fail while the quorum device is reachable, and none without it", "The cluster has no services",
                "only if: node1 is a virtual machine", "Not shown: Corosync link 1",
                "The platform of node1 is x86_64, rhel 9.4, Pacemaker 2.1.7",
                "/etc/cluster/ipmi-pw", "/root/.ssh/id_rsa", "corosync-qnetd (with its certificate)");
        assertThat(text(report(template("three-node-remotes-guests")))).doesNotContain("is assumed to work", "keeps its power");
    }

    @Test
    void itSaysWhatApplyingTheChangesDoes() throws UnusableFileException {
        String cluster = """
                node 1: a
                node 2: b
                node 3: c
                primitive f stonith:fence_virsh params ip=192.0.2.1 username=u identity_file=/root/key pcmk_host_list="a b c"
                primitive web ocf:pacemaker:Dummy params state=%s
                """;
        Design old = imported(cluster.formatted("old"));
        assertThat(text(ReportText.html(review(imported(cluster.formatted("new"))).since(old, Optional.of(old), List.of("crm.txt"),
                new Checker(RuleCatalogue.standard()))))).contains("quorate diff crm.txt", "Pacemaker will restart web.",
                        "Changes applied");
    }

    @Test
    void aTieBreakerSaysWhichHalfGoesOn() {
        assertThat(text(report(Designs.cluster().nodes(4).fenceEach().quorum("auto_tie_breaker", "1").design())))
                .contains("the partition that contains node1 keeps quorum", "node1 and 1 more").doesNotContain("any 2 cluster nodes");
    }

    @Test
    void withoutCorosyncConfNothingIsSimplyReady() throws IOException, UnusableFileException {
        assertThat(text(report(imported(Files.readString(Path.of("src/test/resources/cases/sbd-disk.xml"))))))
                .contains("after the next steps", "corosync.conf is missing", "may fail, assuming default settings");
    }

    @Test
    void aNewAddressIsWorkForHands() throws IOException, UnusableFileException {
        Design found = sosreport();
        ClusterNode node = found.topology().named(ClusterNode.class, "node2").orElseThrow();
        Design moved = found.withTopology(
                found.topology()
                        .withElements(found.topology().elements().with(node.withAddresses(List.of("192.0.2.12", "198.51.100.99")))));
        assertThat(text(ReportText.html(review(moved).since(found, new Checker(RuleCatalogue.standard())))))
                .contains("Add the address 198.51.100.99 to node2", "Maintenance mode keeps the resources running, unmonitored",
                        "you must stop the whole cluster",
                        "--allow-unsafe")
                .doesNotContain("address 192.0.2.12");
    }

    @Test
    void anAddressThatTheNodeItselfDoesNotListIsToBeCorrected() throws IOException, UnusableFileException {
        assertThat(review(sosreport()).corrections()).map(cause -> cause.finding()).filteredOn(finding -> finding.rule().equals("NET-16"))
                .singleElement().satisfies(finding -> {
                    assertThat(finding.caseId()).contains("no-port");
                    assertThat(finding.target().value()).contains("198.51.100.11");
                    assertThat(finding.because().getFirst()).contains("192.0.2.11");
                });
    }

    private static final String PAIR = """
            node 1: a
            node 2: b
            primitive ilo-a stonith:fence_ipmilan params ip=192.0.2.1 username=u password=hunter2 pcmk_host_list=a pcmk_delay_base=10s
            primitive ilo-b stonith:fence_ipmilan params ip=192.0.2.2 username=u password=hunter2 pcmk_host_list=%s
            primitive web ocf:pacemaker:Dummy op monitor interval=10s
            """;

    @Test
    void ofARunningPairNobodyKnowsWhichNodeRunsTheService() throws UnusableFileException {
        assertThat(text(report(imported(PAIR.formatted("b")))))
                .containsPattern("Host [ab] or [ab][^.]*web is down for about \\d+ s").contains(
                        "Until the repair, one of a and b cannot be fenced", "Because of the fencing delay, b is fenced",
                        "start with the node that runs the fewest",
                        "parameters of ilo-a and ilo-b").doesNotContain("hunter2");
    }

    @Test
    void theInventoryHasTheControllersThatFenceDevicesAsk() throws UnusableFileException {
        String html = report(imported(PAIR.formatted("b")));
        assertThat(text(html)).containsPattern("Inventory.*192.0.2.1.*192.0.2.2");
        assertThat(html).contains(">BMC<");
    }

    @Test
    void thePriceOfACorrectionInPairsOfFailuresIsNamed() throws UnusableFileException {
        String cluster = """
                node 1: a
                node 2: b
                node 3: c
                primitive f stonith:fence_virsh params ip=192.0.2.1 username=u identity_file=/root/key pcmk_host_list="a b c"
                primitive web ocf:pacemaker:Dummy
                property no-quorum-policy=%s
                """;
        assertThat(text(ReportText.html(review(imported(cluster.formatted("stop"))).since(imported(cluster.formatted("ignore")),
                new Checker(RuleCatalogue.standard()))))).contains("Some double failures have a new impact", "If host a + host b",
                        "Error QUO-22");
    }

    @Test
    void theAuthorsNotesFollowTheVerdict() {
        assertThat(text(report(template("two-node-qdevice")))).contains("Notes The cluster survives");
    }

    @Test
    void theDrawingIsToldWhichInstanceIsPromoted() throws UnusableFileException {
        String html = report(imported(PAIR.formatted("b") + "primitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true\n"));
        assertThat(text(html)).containsPattern("Promoted: db on [ab]");
        assertThat(html).containsOnlyOnce(">promoted</text>");
    }

    @Test
    void newTargetsOfAFenceDeviceAreCheckedByHand() throws UnusableFileException {
        assertThat(text(ReportText.html(review(imported(PAIR.formatted("b"))).since(imported(PAIR.formatted("c")),
                new Checker(RuleCatalogue.standard()))))).contains("changed targets of ilo-b", "Apply pending changes first");
    }

    @Test
    void whereTheChangesLeaveAServiceIsToldBesideTheFreshStart() throws UnusableFileException {
        String sticky = PAIR.formatted("b") + "rsc_defaults resource-stickiness=100\n";
        Review fresh = review(imported(sticky));
        String other = "a".equals(fresh.whatIf().running().placement().get("web")) ? "b" : "a";
        Review changed = fresh.since(imported(sticky + "location cli-prefer-web web inf: " + other + "\n"),
                new Checker(RuleCatalogue.standard()));

        assertThat(changed.whatIf().running().placement()).as("as in window and command").isEqualTo(fresh.whatIf().running().placement());
        assertThat(text(ReportText.html(changed))).contains("the cluster runs web on " + other + ". For that placement, the order is")
                .containsSubsequence("Check the cluster status before you start", "1" + other + "–");
    }

    @Test
    void whatNobodyHasToldOfSbdIsNotAsserted() throws UnusableFileException {
        Design cluster = imported("node 1: a\nnode 2: b\nnode 3: c\nprimitive poison stonith:external/sbd\n");
        Design told = DesignText.parse("told.yaml", DesignText.print(cluster, Comments.NONE)
                .replace("\ncluster:\n", "\ncluster:\n  sbd: {header: {msgwait: 120}}\n")).design();
        Design withoutDelay = DesignText.parse("told.yaml", DesignText.print(cluster, Comments.NONE)
                .replace("\ncluster:\n", "\ncluster:\n  sbd: {header: {msgwait: 120}, options: {SBD_DELAY_START: \"no\"}}\n")).design();
        assertThat(text(report(told))).contains(message(told, "FEN-60")).doesNotContain(message(withoutDelay, "FEN-60"));
    }

    @Test
    void theStatusOfACibSaysWhereServicesStand() throws IOException, UnusableFileException {
        String cib = Files.readString(Path.of("src/test/resources/cases/status-now.xml"));
        Design found = imported(cib);
        Design changed = imported(cib.replace("<constraints/>",
                "<constraints><rsc_location id='no' rsc='web' node='n2' score='-INFINITY'/></constraints>"));
        Optional<Observed> status = Status.of(Importer.status(List.of(new NamedText("cib.xml", cib))));
        assertThat(text(ReportText.html(Review.of(changed, "", status, new Checker(RuleCatalogue.standard())).since(found, Optional.of(
                found),
                List.of("cib.xml"), new Checker(RuleCatalogue.standard())))))
                .contains("placed as in the CIB status, Pacemaker will move db; stop web.");
        assertThat(text(ReportText.html(Review.of(found, "", status, new Checker(RuleCatalogue.standard())))))
                .containsPattern("Nodes and resources As found.* n1online[^.]*db").doesNotContain("According to its files");
    }

    @Test
    void virtualMachinesMayShareAHypervisor() throws UnusableFileException {
        assertThat(text(report(imported("""
                node 1: a
                node 2: b
                node 3: c
                primitive f stonith:fence_vmware_rest params ip=192.0.2.1 username=u password_script=/p pcmk_host_list="a b c"
                primitive web ocf:pacemaker:Dummy
                """)))).containsSubsequence("the design does not specify their hypervisors", "a crash of one node's VM");
        assertThat(text(report(imported(PAIR.formatted("b"))))).doesNotContain("different hypervisors");
    }

    @Test
    void theVerdictNamesTheGuessesBehindItsTime() throws UnusableFileException {
        assertThat(text(report(imported("""
                node 1: a
                node 2: b
                node 3: c
                primitive poison stonith:external/sbd
                primitive web ocf:pacemaker:Dummy
                """)))).containsPattern("is down for about \\d+ s.*The predictions use assumed values [^.]*msgwait: 10s");
    }

    @Test
    void theVerdictNamesAnAssumedValueWithoutItsExplanation() throws UnusableFileException {
        assertThat(text(report(imported(PAIR.formatted("b"))))).containsPattern("assumed values \\([^.]*two_node: 1[;)]");
    }

    private static final String PINGED = PAIR.formatted("b") + """
            primitive gw ocf:pacemaker:ping params host_list="%s" op monitor interval=10s timeout=60s
            clone gw-clone gw
            location connected web rule -inf: not_defined pingd or pingd lt 1
            """;

    @Test
    void theOnlyPingedAddressIsARiskAndOneOfTwoIsNot() throws UnusableFileException {
        assertThat(text(report(imported(PINGED.formatted("192.0.2.254")))))
                .contains("Ping target 192.0.2.254 of gwno node passes", "Pacemaker stops web");
        assertThat(text(report(imported(PINGED.formatted("192.0.2.253 192.0.2.254")))))
                .contains("The cluster pings 192.0.2.253 and 192.0.2.254. No service").doesNotContain("no node passes");
    }

    @Test
    void heuristicsAreNamedWithWhomTheyAsk() throws IOException, UnusableFileException {
        assertThat(text(report(sosreport()))).contains("the heuristic exec_ping (a ping of 192.0.2.1)",
                "fence-delay does not power off a node. Its fencing level continues only if its ping of 192.0.2.1 succeeds");
    }

    private static Design withDevice(Design design, UnaryOperator<QuorumDevice> change) {
        return design.withTopology(design.topology()
                .withElements(design.topology().elements().with(change.apply(design.topology().quorumDevice().orElseThrow()))));
    }

    @Test
    void theArgumentsOfOtherHeuristicsStayOut() throws IOException, UnusableFileException {
        Design design = withDevice(sosreport(), device -> new QuorumDevice(device.id(), device.name(), device.place(), device.model(),
                device.options(), device.net(), Map.of("mode", "on", "exec_db", "/usr/bin/mysqladmin -p hunter2 ping")));
        assertThat(text(report(design))).contains("exec_db (/usr/bin/mysqladmin)").doesNotContain("hunter2");
    }

    @Test
    void aChangeOfTheQuorumDeviceRestartsIt() throws IOException, UnusableFileException {
        Design found = sosreport();
        Design changed = withDevice(found, device -> device.withOptions(Map.of("votes", "1", "sync_timeout", "25000")));
        assertThat(text(ReportText.html(review(changed).since(found, new Checker(RuleCatalogue.standard())))))
                .contains("pcs restarts corosync-qdevice on all nodes");
    }

    @Test
    void aChangeThatKeepsAnotherFromHarmSaysSo() throws IOException, UnusableFileException {
        String corosync = Files.readString(Path.of("src/test/resources/cases/n2.conf"));
        String cluster = """
                node 1: node1
                node 2: node2
                primitive f stonith:fence_virsh params ip=192.0.2.1 username=u identity_file=/root/key pcmk_host_list="node1 node2" %s
                primitive web ocf:pacemaker:Dummy
                """;
        Design before = Importer.read(List.of(new NamedText("crm.txt", cluster.formatted("")),
                new NamedText("corosync.conf", corosync.replaceAll(".*two_node.*", ""))), false).design();
        Design after = Importer.read(List.of(new NamedText("crm.txt", cluster.formatted("pcmk_delay_max=15")),
                new NamedText("corosync.conf", corosync)), false).design();
        Design undelayed =
                Importer.read(List.of(new NamedText("crm.txt", cluster.formatted("")), new NamedText("corosync.conf", corosync)), false)
                        .design();
        assertThat(text(ReportText.html(review(after).since(before, new Checker(RuleCatalogue.standard())))))
                .contains("resource fWithout this change: " + message(undelayed, "FEN-28").replaceFirst("\\.$", ""));
    }

    @Test
    void theNodeThatRunsMostIsTheOneToDie() throws UnusableFileException {
        assertThat(text(report(imported(PAIR.formatted("b") + """
                primitive ip ocf:pacemaker:Dummy
                primitive db ocf:pacemaker:Dummy
                group heavy ip db
                location there heavy 50: b
                location here web 50: a
                """)))).contains("b# echo c").doesNotContain("a# echo c");
    }

    @Test
    void whatTiesServicesTogetherIsTold() throws UnusableFileException {
        assertThat(text(report(imported(PAIR.formatted("b") + """
                primitive db ocf:pacemaker:Dummy
                order first Mandatory: db web
                colocation apart -500: web db
                primitive vip ocf:heartbeat:IPaddr2 params ip=192.0.2.80
                """)))).contains("vip192.0.2.80", "constraints: start db, then start web; web not with db if possible.");
    }

    @Test
    void theUpdateSaysWhereThingsGo() {
        assertThat(text(report(template("two-node-qdevice")))).containsPattern("Rolling upgrade.* to \\w+; interrupted");
    }

    @Test
    void theLegendHasOnlyWhatIsDrawn() throws UnusableFileException {
        assertThat(report(imported(PAIR.formatted("b"))))
                .contains(">has a fence device; power or cabling not specified<",
                        ">as designed, with all nodes up; the running cluster may differ<")
                .doesNotContain(">remote node<", ">power feed<", ">fencing levels<");
    }

    @Test
    void aNodeThatTheDesignKeepsInStandbyStaysThere() {
        assertThat(text(report(Designs.cluster().nodes(3).fenceEach().resource("web").attribute("node3", "standby", "on").design())))
                .contains("Every node is online (node3 in standby)", "The design keeps node3 in standby");
    }

    @Test
    void aUnitIsStoppedBehindTheClustersBackAndPcsIsNotTakenForGranted() throws UnusableFileException {
        String suse = PAIR.formatted("b").replace("ocf:pacemaker:Dummy", "systemd:nfs-server")
                + "property dc-version=2.1.5+20221208.a3f44794f-150500.6.5.8-2.1.5+20221208.a3f44794f\n";
        assertThat(text(ReportText.html(review(imported(suse + "property batch-limit=9\n")).since(imported(suse),
                new Checker(RuleCatalogue.standard())))))
                .contains("systemctl stop nfs-server", "The script needs pcs on the node", "by Pacemaker 2.1.5.");
    }

    @Test
    void aNewDiskOfSbdGetsItsHeaderAndLaterWaysAreToBeTried() {
        Designs cluster = Designs.cluster().nodes(3).links(1).fenceEach().resource("disk", "stonith:fence_sbd");
        Design before = cluster.sbd("/dev/disk/by-id/a").design();
        Design after = cluster.sbd("/dev/disk/by-id/a", "/dev/disk/by-id/b", "/dev/disk/by-id/c").design();

        assertThat(
                Comparison.of(before, after, Optional.empty(), new Checker(RuleCatalogue.standard())).script().leftOut().toString())
                .contains("sbd device setup device=/dev/disk/by-id/b", "setup device=/dev/disk/by-id/c")
                .doesNotContain("setup device=/dev/disk/by-id/a");
        assertThat(text(report(template("two-node-qdevice")))).contains("fallback fence device (fence-pdu-a1");
    }

    @Test
    void theRaceOfTwoNodesIsTestedWhoeverWins() throws UnusableFileException {
        for (String node : List.of("a", "b")) {
            assertThat(text(report(imported(PAIR.formatted("b") + "location there web 10: " + node + "\n"))))
                    .contains("A cluster node fails", "A cluster node is isolated from the others");
        }
    }

    @Test
    void aSharedDeviceAMountFromOutsideAndAStoppedServiceAreTold() throws UnusableFileException {
        assertThat(text(report(imported("""
                node 1: a
                node 2: b
                primitive f stonith:fence_virsh params ip=192.0.2.1 username=u identity_file=/root/key pcmk_host_list="a b"
                primitive fs Filesystem params device="nas:/www" directory=/www fstype=nfs op monitor interval=20s
                primitive old ocf:pacemaker:Dummy meta target-role=Stopped
                """)))).contains("Until the repair, a and b cannot be fenced", "The storage behind nas:/www is not in the design",
                "old is disabled.", "both nodes may be fenced");
    }

    @Test
    void whatIsNotManagedMayRunAndOneLinkOfVirtualMachinesIsAnAssumption() throws IOException, UnusableFileException {
        String cluster = """
                node 1: node1
                node 2: node2
                primitive f stonith:fence_virsh params ip=192.0.2.1 username=u identity_file=/root/key pcmk_host_list="%s"
                primitive batch ocf:pacemaker:Dummy meta is-managed=%s
                """;
        NamedText corosync = new NamedText("corosync.conf",
                Files.readString(Path.of("src/test/resources/cases/n2.conf")).replaceAll(".*ring1_addr.*", ""));
        Design found = Importer.read(List.of(new NamedText("crm", cluster.formatted("node1", "false")), corosync), false).design();
        Design mended = Importer.read(List.of(new NamedText("crm", cluster.formatted("node1 node2", "true")), corosync), false).design();

        assertThat(text(report(Importer.read(List.of(new NamedText("crm", cluster.formatted("node1 node2", "false")), corosync), false)
                .design()))).contains("unmanaged resources manually: batch").doesNotContain("No resource-stickiness");
        assertThat(text(report(found))).contains("They may be running anyway").doesNotContain("cannot run on any node");
        assertThat(text(ReportText.html(review(mended).since(found, new Checker(RuleCatalogue.standard())))))
                .contains("the cluster does not manage batch", "Corosync has a single link");
    }

    @Test
    void aServiceThatNothingHoldsIsNamed() throws UnusableFileException {
        assertThat(text(report(imported(PAIR.formatted("b"))))).contains("No resource-stickiness is set for web.",
                "Corosync link failures were not simulated", "because the design has no networks");
    }

    @Test
    void aNodeThatIsIdleTodayMayRunServicesTomorrow() {
        assertThat(text(report(template("two-node-qdevice"))))
                .containsPattern("Host node[12] or node[12][^.]* down for about");
    }

    @Test
    void theRoomThatIsLeftFollowsTheFailuresThatItSpeaksOf() {
        assertThat(text(report(template("three-node-remotes-guests")))).containsSubsequence("Tolerated failures",
                "Capacity: after any tolerated failure");
    }

    @Test
    void theLossOfALinkIsAmongTheFailures() throws IOException, UnusableFileException {
        assertThat(text(report(sosreport()))).contains("If a node loses one Corosync link, no node is fenced.",
                "The failure of a whole network was not simulated. To simulate it");
    }

    @Test
    void aPairThatLosesItsOnlyLinkFencesOneNode() throws IOException, UnusableFileException {
        String corosync = Files.readString(Path.of("src/test/resources/cases/n2.conf"));
        String pair = PAIR.formatted("node2").replace(": a", ": node1").replace(": b", ": node2").replace("list=a", "list=node1");
        assertThat(text(report(Importer.read(List.of(new NamedText("crm.txt", pair),
                new NamedText("corosync.conf", corosync.replaceAll(".*ring1_addr.*", ""))), false).design())))
                .contains("If a node loses one Corosync link, a node is fenced.");
    }
}
