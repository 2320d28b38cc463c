package org.quorate.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Severity;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.text.NameRanges;

class SheetRangesTest {

    private static List<String> hosts(SheetImport result) {
        return result.design().topology().all(Host.class).map(Host::name).toList();
    }

    @Test
    void noRangeIsReadAfterTheLineThatExceedsTheLimit() throws Exception {
        String csv = IntStream.range(0, 4000).mapToObj("r%dn[1-1000],R1\n"::formatted).collect(Collectors.joining("", "Name,Rack\n", ""));
        Sheet sheet = Spreadsheet.of(new NamedText("file", csv)).sheets().getFirst();
        Set<String> asked = new HashSet<>();
        TableChoices table = SheetSelection.of(List.of(ColumnMapping.of(sheet))).getFirst();

        assertThatThrownBy(() -> RangeRows.expanded(table, Sheet.MOST_ROWS, name -> asked.add(name) && name.isEmpty(),
                new SheetProblems(sheet))).hasMessageContaining("Line 7");
        assertThat(asked).filteredOn(NameRanges::occurIn).hasSize(6);
    }

    @Test
    void theTablesOfOneSheetShareItsLimit() throws Exception {
        SheetImport result = Imports.of("Name,Rack\na1,R1\nName,CPUs\n" + "b[1-1000],1\n".repeat(6));

        assertThat(Imports.places(result, Severity.ERROR)).containsExactly("8:0");
        assertThat(hosts(result)).isEmpty();
    }

    @Test
    void aListOfRacksInARangeRowSuggestsARange() throws Exception {
        assertThat(Imports.of("Host;Rack\nn1..n2;R1/R2").problems()).singleElement().asString().contains("R1..R2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            src/test/resources/cases/upstream/dash-range.csv   | node01 node02 node03
            src/test/resources/cases/upstream/dotted-range.csv | node1 node2 node3
            samples/hosts.csv                                  | node1 node2 node3 worker01 worker02 worker03 worker04 backup
            """)
    void aRangeGivesOneHostForEachName(Path file, String names) throws Exception {
        SheetImport result = Imports.of(Files.readString(file));

        assertThat(hosts(result)).containsExactly(names.split(" "));
        assertThat(result.problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n01-n02;;192.0.2.1-2               | host n01 192.0.2.1; host n02 192.0.2.2           |
            n-01-02;;192.0.2.1 – 192.0.2.2     | host n-01 192.0.2.1; host n-02 192.0.2.2         |
            n1 to n2;;192.0.2.[1-2]            | host n1 192.0.2.1; host n2 192.0.2.2             |
            n[1-2];;192.0.2.41-42              | host n1 192.0.2.41; host n2 192.0.2.42           |
            n1..n2;R1..R2;ip1-ip2              | host n1 R1 ip1; host n2 R2 ip2                   |
            n1..n2;R1-2;                       | host n1 R1-2; host n2 R1-2                       | WARNING 2
            Server 1..2;R1;                    | host Server 1 R1; host Server 2 R1               |
            n01-n03;R1;192.0.2.1               | host n01-n03 R1 192.0.2.1                        | WARNING 1
            r1-12;R1;r1-12                     | host r1-12 R1 r1-12                              | INFO 1
            n [1-3];R1;                        | host n [1-3] R1                                  | WARNING 1
            na..nc;R1;                         | host na..nc R1                                   | WARNING 1
            r12-1;R1;                          | host r12-1 R1                                    |
            n1;R1;192.0.2.1-2                  | host n1 R1                                       | ERROR 3
            n1;R1;192-0-2-1                    | host n1 R1                                       | ERROR 3
            n1-n2;R1;192.0.2.1-3               | host n1 R1; host n2 R1                           | ERROR 3
            n1..n2;R1;192.0.2.255-256          | host n1 R1 192.0.2.255; host n2 R1               | ERROR 3
            """)
    void aDashIsARangeOnlyBesideARangeOfAddresses(String row, String machines, String problem) throws Exception {
        SheetImport result = Imports.of("Host;Rack;IP\n" + row);

        assertThat(Imports.machines(result)).isEqualTo(machines);
        assertThat(result.problems().stream().map(each -> each.severity() + " " + each.column()).collect(Collectors.joining(", ")))
                .isEqualTo(problem == null ? "" : problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            IP  | k1..2;192.0.2.25              | host k1; host k2                       | ERROR .*such as 192.0.2.25..26.
            iLO | k1..2;192.0.2.25/26           | host k1; host k2                       | ERROR .*such as 192.0.2.25..26.
            iLO | k1..2;bmc.example.com         | host k1; host k2                       | ERROR .*its own address.*
            IP  | k1..2;DHCP                    | host k1; host k2                       | WARNING .*is not an address.*
            iLO | k1..2;192.0.2.31, .33         | host k1 192.0.2.31; host k2 192.0.2.33 | ''
            IP  | k1..3;192.0.2.31, .33         | host k1; host k2; host k3              | ERROR .*its own address.*
            IP  | k1;192.0.2.1~k2;192.0.2.1     | host k1 192.0.2.1; host k2 192.0.2.1   | WARNING k2 has the same address as k1.
            iLO | k1..2;192.0.2.1..2~k3;192.0.2.2 | host k1 192.0.2.1; .* k3 192.0.2.2   | WARNING k3 has the same BMC address as k2.*
            """)
    void anAddressBelongsToOneMachine(String header, String rows, String machines, String problem) throws Exception {
        SheetImport result = Imports.of("Host;" + header + "\n" + rows.replace('~', '\n'));

        assertThat(Imports.machines(result)).matches(machines);
        assertThat(result.problems().stream().map(each -> each.severity() + " " + each.message()).collect(Collectors.joining("\n")))
                .matches(problem);
    }

    @Test
    void anExistingNameIsNoRange() throws Exception {
        Design design = DesignText.parse("design", """
                quorate: 5
                topology:
                  hosts: [{name: a1..a3, id: a}, {name: "b[1-2]", id: b}, {name: c1-c3}]
                """).design();

        SheetImport result = Imports.of(design, "Host;Rack\na1..a3;R1\nb[1-2];R1\nc1-c3;R1".getBytes(UTF_8));

        assertThat(Imports.machines(result)).isEqualTo("host a1..a3 R1; host b[1-2] R1; host c1-c3 R1");
        assertThat(result.problems()).isEmpty();
    }

    @Test
    void aRangeIsExpandedOrRefusedButNeverOneMachine() throws Exception {
        List<String> forms = List.of("n%d..n%d", "n%d..%d", "n[%d-%d]", "n[%d-%d", "n[%d..%d]", "n{%d..%d}", "n%d..m%d", "n%d…%d",
                "n%d-n%d", "n[%d:%d]", "n%d .. n%d", "n%d..n%d (spare)", "n%d..n%d and x");
        Random random = new Random(1);
        for (int round = 0; round < 150; round++) {
            int first = random.nextInt(5, 20);
            int last = first + List.of(-2, 1, 3, 1000, 900_000_000).get(random.nextInt(5));
            String cell = forms.get(random.nextInt(forms.size())).formatted(first, last);

            SheetImport result = Imports.of("Host;Rack;IP\n%s;R1;192.0.2.%d-%d".formatted(cell, first, last));

            assertThat(hosts(result)).as(cell).hasSize(result.hasErrors() ? 0 : last - first + 1).allMatch(name -> name.matches("n\\d+"));
        }
    }
}
