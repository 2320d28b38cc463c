package org.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.Rack;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.MissingData;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.spreadsheet.ColumnMapping;
import org.quorate.spreadsheet.HostTable;
import org.quorate.spreadsheet.Sheet;
import org.quorate.spreadsheet.Spreadsheet;

class HostTableCommandTest {

    private static final String PLAIN = """
            Name,Role,Rack,"Memory, GiB",PDU A,Outlet A,PDU B,Outlet B
            node1,Cluster node,Köln 1,64,p1,3,p2,4
            node2,Remote node,Köln 1,1.5,p1,5,p2,6
            """;

    @TempDir
    private Path folder;

    private Path design() {
        return folder.resolve("design.yaml");
    }

    private Answer imported(byte[] table, String... options) throws IOException {
        return Answer.to(
                Stream.concat(Stream.of("import", Files.write(folder.resolve("hosts.csv"), table).toString(), "-o", design().toString()),
                        Stream.of(options)).toArray(String[]::new));
    }

    private Answer imported(String table, String... options) throws IOException {
        return imported(table.getBytes(UTF_8), options);
    }

    @Test
    void aGuessedColumnIsStatedUntilAnOptionSettlesIt() throws IOException {
        String withBmc = "Name,Function,Mgmt IP,iLO IP\nk1,cluster node,192.0.2.1,192.0.2.9\n";

        assertThat(imported("Name,Role,Mgmt IP\nk1,cluster node,192.0.2.1\n").err())
                .contains("Mgmt IP is ignored, because", "--column \"Mgmt IP=address-0\" or --column \"Mgmt IP=bmc-address\"")
                .doesNotContain("Ignored columns");
        assertThat(imported(withBmc).err()).contains("Mgmt IP is read as the address that the cluster uses",
                "--column \"Mgmt IP=ignore\"", "Function is read as \"Role\".");
        assertThat(imported(withBmc, "--column", "Mgmt IP=address-0", "--verbose").err()).doesNotContain("Mgmt IP is read")
                .contains("Imported columns: Name=name, Function=role, Mgmt IP=address-0, iLO IP=bmc-address.");
    }

    private static String exported(Path design) {
        return Answer.to("export", design.toString(), "--format", "csv").out();
    }

    private Design read() throws IOException, UnusableFileException {
        return DesignText.parse("design", Files.readString(design())).design();
    }

    private Host host(String name) throws IOException, UnusableFileException {
        return read().topology().named(Host.class, name).orElseThrow();
    }

    static Stream<Path> samples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("samples"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aSampleSurvivesTheRoundTrip(Path sample) throws IOException, UnusableFileException {
        String table = exported(sample);
        Files.copy(sample, design());
        Design original = read();

        assertThat(table).doesNotContain("password");
        assertThat(imported(table).err()).startsWith("Nothing changed");
        assertThat(design()).hasSameBinaryContentAs(sample);

        Files.delete(design());
        assertThat(imported(table).code()).isZero();
        assertThat(exported(design())).isEqualTo(table);
        assertThat(hardware(read())).containsExactlyInAnyOrderElementsOf(hardware(original));
    }

    @Test
    void aDesignSurvivesTheRoundTripThroughAWorkbook() throws IOException {
        Path sample = Files.copy(Path.of("samples/three-node-remotes-guests.yaml"), folder.resolve("sample.yaml"));
        Path first = folder.resolve("first.xlsx");
        Path second = folder.resolve("second.xlsx");
        Answer.to("export", sample.toString(), "--format", "xlsx", "-o", first.toString());

        assertThat(Answer.to("import", first.toString(), "-o", sample.toString()).err()).startsWith("Nothing changed");
        assertThat(Answer.to("import", first.toString(), "-o", design().toString()).err()).contains("4 virtual machines");
        Answer.to("export", design().toString(), "--format", "csv", "-o", second.toString());
        assertThat(second).hasSameBinaryContentAs(first);
        assertThat(Answer.to("import", first.toString(), "--sheet", "vms", "-o", "-").err()).contains("Ignored sheets: Hosts");
        assertThat(Answer.to("import", first.toString(), "--sheet", "Racks", "-o", "-").err()).contains("Use one of: Hosts, VMs.");
    }

    @Test
    void anEndingThatDoesNotFitTheFormatIsReported() throws IOException {
        imported(PLAIN);

        assertThat(Answer.to("export", design().toString(), "--format", "xlsx", "-o", folder.resolve("t.csv").toString()).err())
                .contains("Use the ending .xlsx.");
        assertThat(Answer.to("export", design().toString(), "--format", "csv", "-o", folder.resolve("u.CSV").toString()).err()).isEmpty();
    }

    @Test
    void aSpreadsheetMustBeImportedBeforeItIsChecked() {
        Answer answer = Answer.to("check", "src/test/resources/workbooks/struck-part.xlsx");

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("quorate import");
    }

    @Test
    void theFlowsAreExportedAsAWorkbook() throws IOException, UnusableFileException {
        imported("Name,Role,IP\nn1,node,192.0.2.1\nn2,node,192.0.2.2");
        Path file = folder.resolve("flows.xlsx");
        Answer.to("export", design().toString(), "--format", "flows", "-o", file.toString());

        Sheet flows = Spreadsheet.read(file, Set.of("source")).sheets().getFirst();
        assertThat(flows.source().name()).isEqualTo("Flows");
        assertThat(flows.rows().getFirst().cells()).contains("192.0.2.1", "5405");
    }

    @Test
    void optionsMapRolesAndUnitsAndExcludeRows() throws IOException, UnusableFileException {
        String table = "Name,Role,RAM\na,Database,4096\nb,Database,x\nc,Storage,1\nd,,512";

        assertThat(imported(table, "--role", "Web=cluster-node").err()).contains("has the role \"Web\"");
        assertThat(imported(table, "--exclude", "z").err()).contains("has the name z");
        assertThat(imported(table, "--role", "database=cluster-node", "--role", "Storage=skip", "--role", "=cluster-node", "--exclude", "b",
                "--column", "RAM=memory-mib").code()).isZero();
        assertThat(read().topology().all(Host.class)).extracting(Host::name).containsExactly("a", "d");
        assertThat(read().topology().all(ClusterNode.class)).hasSize(2);
        assertThat(host("d").memory()).contains(512);
    }

    @Test
    void anOptionChoosesOneOfSeveralClusters() throws IOException, UnusableFileException {
        String table = "Cluster,Primary,Standby\nerp,a1,a2\ngis,b1,b2";

        assertThat(imported(table, "--cluster", "web").err()).contains("has the cluster web");
        assertThat(imported(table, "--cluster", "gis").code()).isZero();
        assertThat(read().topology().all(ClusterNode.class)).extracting(ClusterNode::name).containsExactly("b1", "b2");
        assertThat(read().topology().cluster().name()).isEqualTo("gis");
    }

    @Test
    void theHelpListsTheColumns() {
        assertThat(Answer.to("import", "--help").out()).contains("runs-on", "feed-b", "switch-name");
    }

    private static List<Object> hardware(Design design) {
        Topology topology = design.topology();
        return Stream.<Stream<?>>of(topology.all(Rack.class),
                topology.all(Host.class).map(host -> List.of(host.name(), host.place(), host.supplies(), host.cores(), host.memory())),
                topology.all(Pdu.class).map(pdu -> List.of(pdu.name(), pdu.rack(), pdu.feed(), pdu.address())))
                .<Object>flatMap(each -> each).toList();
    }

    @Test
    void aCompletedTableLeavesNoHardwareCheckOfACibSkipped() throws IOException, UnusableFileException {
        Answer.to("import", "samples/review-me", "-o", design().toString());
        Set<MissingData> hardware = Set.of(MissingData.FAILURE_DOMAINS, MissingData.POWER_SUPPLIES, MissingData.LINK_NETWORKS);
        assertThat(skipped()).containsAll(hardware);
        Design before = read();
        List<String> lines = exported(design()).lines().toList();
        List<String> headers = List.of(lines.getFirst().replaceAll("\"(\\w+, [\\w ]+)\"", "-").split(",", -1));
        StringBuilder completed = new StringBuilder(lines.getFirst());
        for (int row = 1; row < lines.size(); row++) {
            String[] cells = lines.get(row).split(",", -1);
            Map.of("Rack", "r" + row, "Site", "s" + row % 3, "PDU A", "a" + row, "Feed A", "feed-a", "PDU B", "b" + row, "Feed B", "feed-b")
                    .forEach((header, value) -> cells[headers.indexOf(header)] = value);
            cells[headers.indexOf("CPUs") + 3] = "sw1";
            cells[headers.indexOf("CPUs") + 5] = "sw2";
            completed.append('\n').append(String.join(",", cells));
        }

        assertThat(imported(completed.toString()).code()).isZero();
        assertThat(skipped()).doesNotContainAnyElementsOf(hardware);
        assertThat(read().topology().all(ClusterElement.class))
                .containsExactlyElementsOf(before.topology().all(ClusterElement.class).toList());
    }

    private List<MissingData> skipped() throws IOException, UnusableFileException {
        return new Checker(RuleCatalogue.standard()).check(read()).unjudged().stream().map(CheckResult.Unjudged::missing).toList();
    }

    static Stream<byte[]> variants() {
        String semicolons = """
                HOSTNAME ; role ; RACK ; RAM (MB) ; pdu 1 ; Outlet ; pdu 2 ; Outlet ; Notes
                node1 ; member ; Köln 1 ; 65536 ; p1 ; 3,0 ; p2 ; 4 ; "two;
                lines"
                ;;;;
                node2 ; remote ; köln 1 ; 1,5 GB ; p1 ; 5 ; p2 ; 6 ; n/a
                Total;;;67072
                """;
        String tabs = PLAIN.replace("\"Memory, GiB\"", "memory").replace(',', '\t').replace("64", "64G").replace("1.5", "1536 MiB");
        return Stream.of(("\uFEFF" + PLAIN.replace("\n", "\r\n")).getBytes(UTF_8), PLAIN.replace('\n', '\r').getBytes(UTF_8),
                PLAIN.getBytes(Charset.forName("windows-1252")), ("Server,,,\n\nHosts, as of \"May\n" + PLAIN).getBytes(UTF_8),
                ("```csv\n" + PLAIN + "---,---\n```\n").getBytes(UTF_8),
                ("sep=;\n" + semicolons).getBytes(UTF_8), tabs.getBytes(StandardCharsets.UTF_16),
                tabs.replace("PDU A\tOutlet A\tPDU B\tOutlet B", "PDU\tOutlet\tPDU\tOutlet").getBytes(StandardCharsets.UTF_16LE));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("variants")
    void filesAreReadAsSpreadsheetsSaveThem(byte[] variant) throws IOException, UnusableFileException {
        imported(PLAIN);
        Design plain = read();
        Files.delete(design());

        assertThat(imported(variant).code()).isZero();
        assertThat(read()).isEqualTo(plain);
        assertThat(host("node2").memory()).contains(1536);
    }

    static Stream<Arguments> ambiguous() {
        return Stream.of(Arguments.of("Name,RAM\na,4096", ":2:2:", "MiB or GiB"), Arguments.of("Name;RAM\na;1.024", ":2:2:", "thousands"),
                Arguments.of("Name,RAM\na,1,5", ":2:", "3 cells"), Arguments.of("Name,Host name\na,b", ":1:2:", "both mean Name"),
                Arguments.of("Name,Rack\na,r1\nA,r2", ":3:", "line 2"), Arguments.of("Name,a\nRole,node\nRack,r1", ":1:", "needs a row"),
                Arguments.of("<html><table>", ":", "HTML"), Arguments.of("Name,Rack\n,r1", ":2:", "no name"),
                Arguments.of("Name,Rack,Site\na,r1,north\nb,r1,south", ":3:3:", "site north"),
                Arguments.of("Name,Rack\na,\"r1\nb,r2\n", ":2:", "quotation mark"), Arguments.of("a,r1\nb,r2", ":1:", "No column"),
                Arguments.of("Name,Role,Type\na,guest,physical\nb,,VM", ":2:2:", "Remote node"), Arguments.of("", ":", "empty"),
                Arguments.of("Name\n" + "a\n".repeat(Sheet.MOST_ROWS + 1), ":", "5000 rows"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("ambiguous")
    void anAmbiguousFileIsRefusedWithItsCause(String table, String place, String cause) throws IOException {
        Answer answer = imported(table);

        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.err()).contains("hosts.csv" + place, cause);
        assertThat(design()).doesNotExist();
    }

    static Stream<String> misplacedPasswords() {
        Stream<String> rows = Stream.of("n1;192.0.2.1;fencer;Xyzzy;r1", "n1; 192.0.2.1; fencer; Xyzzy; r1", "n1\tbmc1\tfencer\tXyzzy",
                "n1|bmc1|fencer|Xyzzy,,,,", "n1 192.0.2.1 fencer Xyzzy", "n1:bmc1:fencer:Xyzzy,,,,", "\"n1,192.0.2.1,fencer,Xyzzy,r1\"",
                "n1;bmc1;fencer;Xyzzy,Xyzzy", "n1,192.0.2.1;fencer;Xyzzy", "n1,192.0.2.1,fencer Xyzzy,,r1", "n1,192.0.2.1,fencer/Xyzzy,,r1",
                "n1,192.0.2.1,Xyzzy,r1", "n1,192.0.2.1,fencer,a,Xyzzy,", "n1,192.0.2.1,fencer,\nXyzzy,r1", "n1,Xyzzy!,fencer,192.0.2.1,r1",
                "n1,192.0.2.1,fencer,a,\"r1\nn2,192.0.2.2,fencer,Xyzzy,r2\"");
        return Stream.concat(rows.map(row -> "Name,BMC,BMC user,Password (BMC),Rack\n" + row),
                Stream.of("# host | bmc | bmc user | bmc password\nn1,192.0.2.101,fencer,Xyzzy", "n1,192.0.2.1,fencer,Xyzzy",
                        "n1,bmc1,fencer,Xyzzy", "n1,node,fencer,Xyzzy\nn2,node,fencer,Xyzzy2", "Name\nn1 192.0.2.1 fencer Xyzzy",
                        "Name\nn1,Xyzzy", "Name;BMC;Login data\nn1,bmc1,Xyzzy", "host bmc password\nn1,bmc1,Xyzzy",
                        "Name,CPUs,RAM,Role,IP,PW\nn1,Xyzzy,Xyzzy,Xyzzy,Xyzzy!,8"));
    }

    @ParameterizedTest
    @MethodSource("misplacedPasswords")
    void aMisplacedPasswordIsNeitherKeptNorPrinted(String table) throws IOException {
        Answer refused = imported(table);
        Answer mapped = imported(table, "--column", "Asset=name");
        Answer partly = imported(table, "--partly", "--verbose");

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err() + mapped.err() + partly.err() + partly.out()).doesNotContainIgnoringCase("Xyzzy");
        assertThat(Files.exists(design()) ? Files.readString(design()) : "").doesNotContainIgnoringCase("Xyzzy");
    }

    @Test
    void aRowWithAnotherSeparatorIsRefusedWithBothSeparators() throws IOException {
        assertThat(imported("Name|BMC\nn1,192.0.2.1").err()).contains("hosts.csv:2:", "\",\"", "\"|\"");
    }

    @Test
    void aPasswordColumnIsIgnoredAndNotPreviewed() throws IOException, UnusableFileException {
        assertThat(imported("Name;Site;RAM;Password\nn1;Köln, hall 1;1,5;\"Xyzzy;,|\";\nn2;;1,5;\nAs of May, by storage").code()).isZero();

        assertThat(read().topology().all(Host.class)).extracting(Host::name).containsExactly("n1", "n2");
        assertThat(design()).content().doesNotContain("Xyzzy");
        assertThat(ColumnMapping.of(Spreadsheet.read(folder.resolve("hosts.csv"), Set.of()).sheets().getFirst()).examples())
                .containsExactly("n1", "Köln, hall 1", "1,5", "");
    }

    @Test
    void namesThatLookTheSameAreOneRack() throws IOException, UnusableFileException {
        imported("Name,Rack,Site\na,Köln 1,Süd\nb,Ko\u0308ln 1,Su\u0308d\nc,Köln\u00a01,Süd\nd,Köln  1,Süd");

        assertThat(read().topology().all(Rack.class)).extracting(Rack::name).containsExactly("Köln 1");
    }

    @Test
    void mergingShowsTheChangesAndDeletesNothing() throws IOException, UnusableFileException {
        imported(PLAIN);
        Answer answer = imported("Name,Role,Rack,CPUs\nNODE1.example.com,None,,8\nnode3,,r2,");

        assertThat(answer.err()).contains("2 added, 1 changed, 0 removed", "+ host node3", "hosts.csv:2:2:");
        assertThat(host("node1").cores()).contains(8);
        assertThat(host("node1").place()).isEqualTo(host("node2").place());
        assertThat(read().topology().named(ClusterNode.class, "node1")).isPresent();
    }

    @Test
    void aFileDoesNotHideAWrongAddressInAFenceDevice() throws IOException, UnusableFileException {
        Answer.to("import", "samples/review-me", "-o", design().toString());
        Optional<String> asked = Facts.of(read().topology()).fencing().askedController("shop1");
        Answer answer = imported("Name,BMC\nshop1,10.99.0.1");

        assertThat(answer.err()).contains("hosts.csv:2:", "still uses " + asked.orElseThrow()).doesNotContain("skipped");
        assertThat(host("shop1").controller().orElseThrow().address()).contains("10.99.0.1");
        assertThat(Facts.of(read().topology()).fencing().askedController("shop1")).isPresent().isEqualTo(asked);
    }

    @Test
    void aColumnThatALaterOptionReplacesIsListedAsIgnored() throws IOException {
        Answer answer = imported("Name;Here;There\nn1;r1;r2", "--column", "Here=rack", "--column", "There=rack");

        assertThat(answer.err()).contains("Ignored columns: Here.");
    }

    @Test
    void otherHeadersAreMappedAndInvalidValuesSkippedOnRequest() throws IOException, UnusableFileException {
        String table = "Asset;Name;Schrank;Kerne\nn1;Billing server;r1;viele";

        assertThat(imported(table, "--column", "Asset=colour").err()).contains("outlet-a");
        assertThat(imported(table, "--column", "asset=name", "--column", "Schrank=rack", "--column", "Kerne=cpus", "--partly").code())
                .isZero();
        assertThat(host("n1").place()).contains(ElementId.of("r1"));
        assertThat(host("n1").cores()).isEmpty();
    }

    @Test
    void aTableIsRecognisedOnStandardInput() throws IOException, UnusableFileException {
        Answer.typing(PLAIN, "import", "-", "-o", design().toString());

        assertThat(host("node1").memory()).contains(65536);
    }

    @Test
    void noCellIsAFormulaAndEveryNameComesBack() throws IOException, UnusableFileException {
        List<String> names = List.of("=cmd|'/c calc'!A1", "+1", "-a", "@b", "'=c", "d;=1", "e\"f,g", "'h", "i..j");
        Design design =
                Edit.put("", IntStream.range(0, names.size()).mapToObj(at -> Host.named(ElementId.of("h" + at), names.get(at))).toList())
                        .apply(Design.EMPTY);
        String table = HostTable.csv(design);

        assertThat(table).doesNotContainPattern("(?m)(^|[,;])\"?[=+@-]");
        assertThat(imported(table).code()).isZero();
        assertThat(read().topology().all(Host.class)).extracting(Host::name).isEqualTo(names);
    }
}
