package org.quorate.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

class BondColumnsTest {

    private static final String BONDED = "Name;Role;IP;Switch A;Switch B\nk;Cluster node;192.0.2.1;s1;s2\nr;Remote node;192.0.2.2;s1;s2";

    private static String cables(Design design) {
        Topology topology = design.topology();
        List<String> cables = new ArrayList<>();
        for (Port port : topology.all(Host.class).flatMap(host -> host.ports().stream()).toList()) {
            cables.add(topology.find(port.network(), Network.class).orElseThrow().name() + ":"
                    + port.through().flatMap(id -> topology.find(id, Switch.class)).map(Switch::name).orElse("?"));
        }
        return String.join(" ", cables);
    }

    private static Design merged(Design design, String csv) throws Exception {
        return Imports.of(design, csv.getBytes(UTF_8)).design();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            IP;Switch A;Switch B              | 192.0.2.1;s1;s2              | ring0:s1 ring0:s2
            IP;Uplink 1;Uplink 2              | 192.0.2.1;s1;s2              | ring0:s1 ring0:s2
            IP;ToR 1;ToR 2;ToR 3              | 192.0.2.1;s1;s2;s3           | ring0:s1 ring0:s2 ring0:s3
            IP;Switch A;Switch B              | 192.0.2.1;;s2                | ring0:s2
            IP 1;IP 2;Switch A;Switch B       | 192.0.2.1;198.51.100.1;s1;s2 | ring0:s1 ring1:s2
            IP;Switch, link 0;Switch, link 1  | 192.0.2.1;s1;s2              | ring0:s1 ring1:s2
            IP;Ring0 switch;Ring1 switch      | 192.0.2.1;s1;s2              | ring0:s1 ring1:s2
            """)
    void switchesWithOneAddressFormABondUnlessTheHeaderNamesALink(String headers, String cells, String cables) throws Exception {
        Design design = merged(Design.EMPTY, "Name;Role;%s\nk;Cluster node;%s".formatted(headers, cells));

        assertThat(cables(design)).isEqualTo(cables);
        assertThat(merged(design, HostTable.csv(design))).isEqualTo(design);
    }

    @Test
    void aBondIsStatedAndCanBeImportedAgain() throws Exception {
        SheetImport result = Imports.of(BONDED);
        Design design = result.design();

        assertThat(cables(design)).isEqualTo("ring0:s1 ring0:s2 ring0:s1 ring0:s2");
        assertThat(result.problems()).singleElement().satisfies(note -> assertThat(note.message()).contains("Switch B", "bond"));
        assertThat(design.topology().all(Network.class)).singleElement().matches(Network::bonded);
        assertThat(merged(design, BONDED)).isEqualTo(design);
        assertThat(cables(merged(design, "Name;Switch A;Switch B\nk;s1;s3"))).startsWith("ring0:s1 ring0:s3 ring0:s1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            IP;Switch A;Switch B                              | 192.0.2.1;s1;s2                 | ring0:s1 ring0:s2
            IP 1;IP 2;Switch A;Switch B;Bond, switch B        | 192.0.2.1;198.51.100.1;s1;s3;s2 | ring0:s1 ring1:s3 ring0:s2
            """)
    void anExportedTableHasTheSecondSwitchOfABond(String headers, String cells, String cables) throws Exception {
        Design design = merged(Design.EMPTY, "Name;Role;%s\nk;Cluster node;%s".formatted(headers, cells));
        String table = HostTable.csv(design);

        assertThat(cables(merged(Design.EMPTY, table))).isEqualTo(cables);
        assertThat(merged(design, table)).isEqualTo(design);
        assertThat(cables(merged(design, table.replace("s2", "s4")))).isEqualTo(cables.replace("s2", "s4"));
    }

    @Test
    void aNetworkWithASingleCableIsNotBonded() throws Exception {
        Design design = merged(Design.EMPTY, BONDED + "\nx;Cluster node;192.0.2.3;s1;");

        assertThat(design.topology().all(Network.class)).noneMatch(Network::bonded);
    }

    @Test
    void aSpareHostWithOneCableLeavesTheNetworkBonded() throws Exception {
        Design design = merged(Design.EMPTY, BONDED + "\nx;spare;192.0.2.3;s1;");

        assertThat(design.topology().all(Network.class)).singleElement().matches(Network::bonded);
    }

    @Test
    void theSecondLinkOfTheDesignGetsTheSecondSwitch() throws Exception {
        Design design = merged(Design.EMPTY, "Name;Role;IP 1;IP 2\nk;Cluster node;192.0.2.1;198.51.100.1");

        assertThat(cables(merged(design, "Name;Switch A;Switch B\nk;s1;s2"))).isEqualTo("ring0:s1 ring1:s2");
    }
}
