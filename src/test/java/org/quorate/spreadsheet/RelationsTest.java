package org.quorate.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.FailoverPairs;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

class RelationsTest {

    private static final String HOSTS = "Hosts~Host;Role;Rack;Switch~n[1-4];Remote node;R[1,1,2,2];t[1,1,2,2]";

    /// @param sheets each with its name and rows, separated by `~`
    private static SheetImport imported(Design design, String... sheets) throws Exception {
        List<XlsxWriter.Page> pages = new ArrayList<>();
        for (String sheet : sheets) {
            List<List<String>> rows = Stream.of(sheet.split("~", -1)).map(row -> List.of(row.split(";", -1))).toList();
            pages.add(new XlsxWriter.Page(rows.getFirst().getFirst(), rows.subList(1, rows.size())));
        }
        return Imports.of(design, XlsxWriter.of(pages));
    }

    private static SheetImport imported(String... sheets) throws Exception {
        return imported(Design.EMPTY, sheets);
    }

    private static String pairs(SheetImport result) {
        Facts facts = Facts.of(result.design().topology());
        FailoverPairs pairs = new FailoverPairs(facts);
        return facts.nodes().all().stream().map(Node::name).sorted()
                .flatMap(node -> pairs.partner(node).filter(other -> other.compareTo(node) > 0).map(other -> node + "+" + other).stream())
                .collect(Collectors.joining(" "));
    }

    /// Each switch with its place and uplinks: `t1 R1 core`.
    private static String switches(SheetImport result) {
        Topology topology = result.design().topology();
        List<String> switches = new ArrayList<>();
        for (Switch device : topology.all(Switch.class).toList()) {
            switches.add(Stream.concat(device.place().stream(), device.uplinks().stream()).map(topology::find).flatMap(Optional::stream)
                    .map(Element::name).collect(Collectors.joining(" ", device.name() + " ", "")).strip());
        }
        return switches.stream().sorted().collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"HA partner~n1;node;n3~n2;node;N4~n3;node;n1~n4;node;", "Buddy~n[1-2];remote;n[3-4]~n[3-4];remote;-",
            "Pair~n1;remote;n3~n2;remote;n4~n3;remote;n1~n4;remote;n2", "Pair #~n[1-4];remote;[1,2,1,2]"})
    void aColumnNamesPartnersOrPairs(String table) throws Exception {
        SheetImport result = imported("Hosts~Host;Role;" + table);

        assertThat(pairs(result)).isEqualTo("n1+n3 n2+n4");
        assertThat(result.problems()).isEmpty();
        assertThat(imported(result.design(), "Hosts~Host;Role;" + table).design()).isEqualTo(result.design());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pair;Node A;Node B;IP~1;n1;n3;192.0.2.1~2;n2;n4;192.0.2.2", "First;Second~n[1-2];n[3-4]",
            "Pair;Members~A;n1 / n3~B;n[2,4]", "Host;Failover partner~n1;n3~n2;n4", "Pair name;Server 1;Server 2~a;n1;n3~b;n2;n4"})
    void aSheetListsPairs(String table) throws Exception {
        SheetImport result = imported("Pairs~" + table, HOSTS);

        assertThat(pairs(result)).isEqualTo("n1+n3 n2+n4");
        assertThat(Imports.machines(result)).isEqualTo(Imports.machines(imported(HOSTS)));
        assertThat(result.problems()).isEmpty();
    }

    @Test
    void allRowsDecideWhetherAColumnNamesPartners() throws Exception {
        StringBuilder csv = new StringBuilder("Host,Role,Pair\n");
        for (int row = 0; row < 3000; row++) {
            csv.append("n%d,remote,n%d n%d\n".formatted(row, row % 1500, row % 1500 + 1500));
        }
        byte[] file = csv.toString().getBytes(StandardCharsets.UTF_8);
        Sheet sheet = Spreadsheet.read("file", new ByteArrayInputStream(file), Set.of()).sheets().getFirst();

        assertThat(ColumnMapping.of(sheet).targets().getLast()).isEqualTo(Target.PAIR);
    }

    @ParameterizedTest
    @CsvSource({"Rack 1,Rack1,true", "Rack 1,Rack_1,true", "Rack 1,rack-01,true", "Rack 1,RACK 1,false", "R1-11,R11-1,false",
            "R1,R10,false"})
    void similarNamesOfRacksGetAWarning(String one, String other, boolean warns) throws Exception {
        SheetImport result = Imports.of("Host,Rack\na,%s\nb,%s\n".formatted(one, other));

        assertThat(messages(result).stream().anyMatch(message -> message.contains("another rack than \"" + one))).isEqualTo(warns);
    }

    private static String labels(SheetImport result) {
        Facts facts = Facts.of(result.design().topology());
        return facts.nodes().all().stream().map(Node::name).sorted()
                .map(node -> facts.nodes().attribute(node, FailoverPairs.ATTRIBUTE).orElse("-")).collect(Collectors.joining(","));
    }

    private static List<String> messages(SheetImport result) {
        return result.problems().stream().map(FileProblem::message).toList();
    }

    private static SheetImport mapped(String csv, Map<Integer, Target> meanings, Map<String, RoleChoice> roles) throws Exception {
        Sheet sheet =
                Spreadsheet.read("file", new ByteArrayInputStream(csv.getBytes(StandardCharsets.UTF_8)), Set.of()).sheets().getFirst();
        ColumnMapping mapping = ColumnMapping.of(sheet);
        for (Map.Entry<Integer, Target> meaning : meanings.entrySet()) {
            mapping = mapping.with(meaning.getKey(), meaning.getValue());
        }
        return SheetImport.of(Design.EMPTY, Facts.of(Design.EMPTY.topology()),
                List.of(new TableChoices(mapping, true, Optional.empty(), roles, Map.of())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a;~b;~c;       | host a Cluster node; host b Cluster node; host c | a+b
            a;~b;remote    | host a Remote node; host b Remote node           | a+b
            a;~b;None      | host a; host b                                   | ''
            a;Database~b;  | host a; host b                                   | ''
            """)
    void membersWithoutARoleBecomeNodes(String rows, String machines, String pairs) throws Exception {
        SheetImport result = imported("Hosts~Host;Role~" + rows, "Pairs~Node A;Node B~a;B");

        assertThat(Imports.machines(result).replace(" ;", ";").strip()).isEqualTo(machines);
        assertThat(pairs(result)).isEqualTo(pairs);
        assertThat(messages(result).stream().filter(message -> message.contains("no role become"))).hasSize(pairs.isEmpty() ? 0 : 1);
    }

    @Test
    void theDesignAndTheUserDecideTheRolesOfAPair() throws Exception {
        Design before = imported("Hosts~Host;Role~a;remote~b;").design();

        assertThat(Imports.machines(imported(before, "Pairs~Node A;Node B~a;b"))).isEqualTo("host a Remote node; host b Remote node");
        assertThat(mapped("Host,Peer\na,b\nb,a\n", Map.of(), Map.of("", RoleChoice.NONE)).added()).isEqualTo("2 hosts");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Service;Node A;Node B~Orders DB;n1;n2~Web;n3;n4", "Node A;Node B;HA group~n1;n2;Orders DB~n3;n4;Web",
            "Pair;Members~Orders DB;n1/n2~Web;n3/n4"})
    void aLabelNamesItsPair(String table) throws Exception {
        SheetImport result = imported(HOSTS, "Pairs~" + table);

        assertThat(labels(result)).isEqualTo("Orders DB,Orders DB,Web,Web");
        assertThat(result.problems()).isEmpty();
        assertThat(labels(imported(imported(HOSTS, "Pairs~Node A;Node B~n1;n2").design(), "Pairs~" + table))).isEqualTo(labels(result));
    }

    @Test
    void aNameBelongsToOnePair() throws Exception {
        Design before = imported(HOSTS, "Pairs~Pair;Node A;Node B~A;n1;n2").design();
        SheetImport taken = imported(before, "Pairs~Pair;Node A;Node B~A;n3;n4");

        assertThat(labels(taken)).isEqualTo("A,A,n3+n4,n3+n4");
        assertThat(Imports.places(taken, Severity.WARNING)).containsExactly("2:1");
        assertThat(labels(imported(before, "Pairs~Pair;Node A;Node B~A;n2;n4~B;n1;n3"))).isEqualTo("B,A,B,A");
    }

    @Test
    void aDashGivesEachPairItsOwnNameAndPartner() throws Exception {
        SheetImport twoPairs = imported(HOSTS, "Pairs~Pair;Node A;Node B~cad1-2;n1..2;n3-n4");
        SheetImport onePair = imported("Hosts~Host;Role;Pair~n1..2;Remote node;n1-2");

        assertThat(pairs(twoPairs)).contains("n1+n3", "n2+n4");
        assertThat(messages(twoPairs)).isEmpty();
        assertThat(pairs(onePair)).isEqualTo("n1+n2");
        assertThat(messages(onePair)).isEmpty();
    }

    @Test
    void whatIsNotStoredIsMentioned() throws Exception {
        assertThat(messages(imported(HOSTS, "Pairs~Active;Standby~n1;n2~n3;n4"))).singleElement().asString()
                .startsWith("Active and Standby only name the nodes");
        assertThat(messages(imported("Hosts~Host;IP;Uplink A;Uplink B~a;192.0.2.1/24;t1 Eth1/1;t2 Eth1/1"))).containsExactly(
                "Uplink B is read as a further switch of a bond, on the network of link 0. "
                        + "For a separate link, add a column Ring1 IP, or map this column to switch-1.",
                "IP \"192.0.2.1/24\" is imported without its prefix length.",
                "Uplink A \"t1 Eth1/1\" is imported without the port of the switch.",
                "Uplink B \"t2 Eth1/1\" is imported without the port of the switch.");
        assertThat(Imports.places(mapped("Host,Rack,X\na,R1,2\n", Map.of(2, Target.SOCKETS), Map.of()), Severity.WARNING))
                .containsExactly("1:3");
        assertThat(Imports.places(mapped("Switch,Uplink,X\nt1,,p\n", Map.of(2, Target.PAIR), Map.of()), Severity.WARNING))
                .containsExactly("1:3");
    }

    @Test
    void unusablePartnersAreNamed() throws Exception {
        SheetImport result = imported("Hosts~Host;Role;Peer~a;node;b~b;node;c~c;node;c~d;node;typo~e;spare;d");

        assertThat(pairs(result)).isEqualTo("a+b");
        assertThat(Imports.places(result, Severity.ERROR)).containsExactly("3:3", "4:3");
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("5:3", "6:3");
        assertThat(Imports.places(imported("Hosts~Host;Role;Pair~n[1-3];node;1"), Severity.WARNING)).containsExactly("2:3");
    }

    @Test
    void aMachineWithSeveralRowsHasOnePartner() throws Exception {
        assertThat(pairs(imported("Hosts~Host;Role;Peer~a;node;~a;node;b~b;node;"))).isEqualTo("a+b");
        assertThat(pairs(imported("Hosts~Host;Role;Pair~a;node;1~a;node;1~b;node;1"))).isEqualTo("a+b");
    }

    @Test
    void aNewPartnerReplacesTheOldOne() throws Exception {
        Design before = imported(HOSTS, "Pairs~Node A;Node B~n1;n2~n3;n4").design();

        assertThat(pairs(imported(before, "Pairs~Node A;Node B~n1;n3"))).isEqualTo("n1+n3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Switches~Switch;Type;Rack;Uplink;OOB IP~t[1-2];ToR;R[1-2];c1, c2;~c[1-2];Core;R3;;192.0.2.[1-2]",
            "Switches~Hostname;Rack;Uplink 1;Uplink 2~t1;R1;c1 Eth1/1;c2:49~t2;R2;c1;c2~c1;R3;-;~c2;R3;;",
            "Network~Name;Rack;Connected to~t1;R1;c[1-2]~t2;R2;c1 (100G)~t2;R2;c2~c1;R3;~c2;R3;",
            "Tabelle2~Switch name;Cabinet;Uplinks to~t1;R1;c1/c2~t2;R2;c1 and c2~c1;R3;none~c2;R3;"})
    void aSheetListsSwitches(String sheet) throws Exception {
        SheetImport result = imported(sheet, HOSTS);

        assertThat(switches(result)).isEqualTo("c1 R3; c2 R3; t1 R1 c1 c2; t2 R2 c1 c2");
        assertThat(Imports.machines(result)).isEqualTo(Imports.machines(imported(HOSTS)));
        assertThat(result.problems()).allMatch(problem -> problem.severity() == Severity.INFO);
        assertThat(imported(result.design(), sheet).design()).isEqualTo(result.design());
    }

    @Test
    void hostsBelowAnUnknownHeaderAreNotTakenForSwitches() throws Exception {
        SheetImport result = imported("Sheet1~Asset;Rack;Switch~n1;R1;t1~n2;R2;t1");

        assertThat(switches(result)).isEmpty();
        assertThat(result.hasErrors()).isTrue();
    }

    @Test
    void switchesCanBeListedAmongHosts() throws Exception {
        SheetImport result = imported("Devices~Name;Type;Rack;Connected to~n1;Server;R1;t1~t1;Switch;R1;c1~c1;Core switch;R2;");

        assertThat(switches(result)).isEqualTo("c1 R2; t1 R1 c1");
        assertThat(Imports.machines(result)).isEqualTo("host n1 R1 t1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Hosts;;~Host;Role;Rack~n[1-2];node;R1~;;~Switches;;~Switch;Rack;Uplink~t1;R1;c1~c1;R2;~;;~Node A;Node B;~n1;n2;",
                    "Switch;Rack;Uplink~t1;R1;c1~c1;R2;~Pair;Primary;Secondary~1;n1;n2~Host;Role;Rack~n[1-2];node;R1"})
    void oneSheetCanHaveAllTables(String rows) throws Exception {
        SheetImport result = imported("Sheet1~" + rows);

        assertThat(switches(result)).isEqualTo("c1 R2; t1 R1 c1");
        assertThat(pairs(result)).isEqualTo("n1+n2");
        assertThat(Imports.machines(result)).isEqualTo("host n1 Cluster node R1; host n2 Cluster node R1");
    }

    @Test
    void unusableUplinksAreNamed() throws Exception {
        SheetImport result = imported(HOSTS, "Switches~Switch;Rack;Uplink~t1;R1;t1~t2;R2;n1~t2;R3;core~n2;R1;");

        assertThat(switches(result)).isEqualTo("core; t1 R1; t2 R2 core");
        assertThat(Imports.places(result, Severity.ERROR)).containsExactly("2:3", "4:2", "5:1");
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("3:3", "4:3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n[09-10];R1;192.0.2.[1-2] | host n09 R1 192.0.2.1; host n10 R1 192.0.2.2 |
            n[1-2];R[1-3];            | host n1; host n2                             | 2:2
            n[2-1];R1;~m;R1;          | host m R1                                    | 2:1
            n[1-99999999];R1;~m;R1;   | host m R1                                    | 2:1
            """)
    void rangesGiveOneHostEach(String rows, String machines, String error) throws Exception {
        SheetImport result = imported("Hosts~Host;Rack;IP~" + rows);

        assertThat(Imports.machines(result).replace(" ;", ";").strip()).isEqualTo(machines);
        assertThat(Imports.places(result, Severity.ERROR)).isEqualTo(Stream.ofNullable(error).toList());
    }

    @Test
    void anyRowOfAHostCanNameItsPair() throws Exception {
        assertThat(pairs(imported("Hosts~Host;Role;Partner~a;remote;~a;;b~b;remote;"))).isEqualTo("a+b");
        assertThat(pairs(imported("Hosts~Host;Role;Pair~a;remote;p~a;;p~b;remote;p"))).isEqualTo("a+b");
    }
}
