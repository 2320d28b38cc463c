package org.quorate.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.PowerFeed;
import org.quorate.model.Site;

class ListsAndClustersTest {

    /// @param rows separated by `~`
    private static SheetImport imported(Design design, String rows) throws Exception {
        return Imports.of(design, rows.replace('~', '\n').getBytes(StandardCharsets.UTF_8));
    }

    private static SheetImport imported(String rows) throws Exception {
        return imported(Design.EMPTY, rows);
    }

    private static String machines(SheetImport result) {
        return Imports.machines(result).replace(" ;", ";").strip();
    }

    private static List<String> feeds(SheetImport result) {
        return result.design().topology().all(PowerFeed.class).map(feed -> feed.name() + "=" + feed.letter().orElseThrow()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"A+B", "A/B", "A, B", "A & B", "A&B", "A and B", "A / B", "A\nB"})
    void aListOfFeedsGivesOneSupplyEach(String cell) throws Exception {
        SheetImport result = imported("Hostname,Power feed~h2,B~h1,\"" + cell + "\"");

        assertThat(machines(result)).isEqualTo("host h2 B; host h1 A B");
        assertThat(feeds(result)).containsExactly("B=B", "A=A");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name,Feed~h,Feed A/B                       | host h Feed A Feed B        | INFO    | 2:2
            Name,Feed~h,UPS + Mains                    | host h UPS Mains            | INFO    | 2:2
            Name,Feed~h,UPS/Mains                      | host h UPS/Mains            | WARNING | 2:2
            Name,Feed~h,A or B                         | host h                      | WARNING | 2:2
            Name,Feed~h,both                           | host h                      | WARNING | 2:2
            Name,Feed A,Feed B~h,A+B,C                 | host h C                    | WARNING | 2:2
            Name,PDU,Feed~h,p1,A+B                     | host h p1                   | WARNING | 2:3
            Name,Feed,PDU A,PDU B~h,A+B,p1,p2          | host h p1 A p2 B            | INFO    | 2:2
            Name,PDU~h,pdu-a:3 + pdu-b:4               | host h pdu-a 3 pdu-b 4      | INFO    | 2:2
            Name,PDU,Outlet~h,p1/p2,3/4                | host h p1 3 p2 4            | INFO    | 2:2 2:3
            Name,PDU,Outlet~h,p1,3+4                   | host h p1                   | ERROR   | 2:3
            Name,PDU~h,"pdu-a, outlet 3"               | host h pdu-a 3              | WARNING |
            Name,NIC,Feed~h,eth0,A+B~h,eth1,A+B        | host h A B                  | INFO    | 2:3
            Name,Switch~h,tor1/tor2                    | host h                      | WARNING | 2:2
            Name,Switch~h,"left Eth1/1, right Eth1/1"  | host h                      | WARNING | 2:2
            Name,Switch~h,tor1 Eth1/9                  | host h tor1                 | WARNING |
            Name,Rack~h,R1 & R2                        | host h                      | WARNING | 2:2
            Name,Rack~h,R1/A                           | host h R1/A                 | INFO    | 2:2
            Name,Rack~h,"R1, U12"                      | host h R1                   | WARNING |
            Name,Site~h,"Paris, France"                | host h Paris, France        | WARNING | 2:2
            Name,Site~a,Ulm~b,Bonn~h,Ulm/Bonn          | host a Ulm; host b Bonn; host h | WARNING | 4:2
            Name,Rack~h1 + h2,R1~h3,R1                 | host h3 R1                  | WARNING | 2:1
            Name,iDRAC IP~h,tbd                        | host h                      | WARNING | 2:2
            Name,IP,Rack,RAM,Role~h,?,TBC,unknown,tbd  | host h                      | WARNING | 2:2 2:3 2:4 2:5
            Name,IP,Rack,RAM~h,n/a,-,                  | host h                      | INFO    | 2:2
            Name,IP,Rack,Role~h,,-,none                | host h                      | WARNING |
            """)
    void aCellIsImportedOrNamed(String rows, String machines, Severity severity, String places) throws Exception {
        SheetImport result = imported(rows);

        assertThat(machines(result)).isEqualTo(machines);
        assertThat(Imports.places(result, severity)).isEqualTo(places == null ? List.of() : List.of(places.split(" ")));
    }

    @Test
    void namesOfAnExportAndOfTheDesignStayWhole() throws Exception {
        SheetImport export = imported("Name,Role,\"Memory, GiB\",Feed A,Fencing~h1,,,A+B,");
        SheetImport later = imported(export.design(), "Name,Feed~h2,A+B");

        assertThat(machines(later)).isEqualTo("host h1 A+B; host h2 A+B");
        assertThat(Imports.places(later, Severity.INFO)).containsExactly("2:2");
    }

    @Test
    void aFeedHasTheLetterOfItsName() throws Exception {
        assertThat(feeds(imported("Name,Feed~a,Feed C~b,north-b~c,B1~d,Feed 2~e,Backup")))
                .containsExactly("Feed C=C", "north-b=B", "B1=B", "Feed 2=B", "Backup=A");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cluster,Primary,Standby~erp,a1,a2~gis,b1,b2",
            "Cluster,Hostname,Partner~erp,a1,a2~erp,a2,a1~gis,b1,b2~gis,b2,b1", "Cluster name,Host,Role~erp,a[1-2],node~gis,b[1-2],node",
            "Cluster,Primary,Standby~erp,a1,a2~gis,b1,b2~~Host,Role,Cores~a1,,~a2,,~b1.example.org,,~b2,,"})
    void severalClustersAreReportedAndOneCanBeChosen(String rows) throws Exception {
        assertThat(Imports.places(imported(rows), Severity.WARNING)).containsExactly("2:1");

        byte[] file = rows.replace('~', '\n').getBytes(StandardCharsets.UTF_8);
        List<Sheet> sheets = Spreadsheet.read("file", new ByteArrayInputStream(file), Set.of()).sheets();
        List<TableChoices> tables = ClusterColumn.only(SheetSelection.of(sheets.stream().map(ColumnMapping::of).toList()), "ERP");
        SheetImport one = SheetImport.of(Design.EMPTY, Facts.of(Design.EMPTY.topology()), tables);

        assertThat(machines(one)).isEqualTo("host a1 Cluster node; host a2 Cluster node");
        assertThat(one.design().topology().cluster().name()).isEqualTo("erp");
        assertThat(Imports.places(one, Severity.WARNING)).isEmpty();
    }

    @Test
    void aClusterKeepsItsOwnName() throws Exception {
        SheetImport result = imported(imported("Cluster,Primary,Standby~erp,a1,a2").design(), "Cluster,Primary,Standby~gis,b1,b2");

        assertThat(result.design().topology().cluster().name()).isEqualTo("erp");
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("2:1");
    }

    @Test
    void pairsAndAnswersAreNotClusters() throws Exception {
        for (String rows : List.of("HA group,Primary,Standby~x,a1,a2~z,b1,b2", "Cluster,Host,Role~yes,a,node~no,b,")) {
            SheetImport result = imported(rows);

            assertThat(result.design().topology().cluster().name()).isEqualTo("cluster");
            assertThat(Imports.places(result, Severity.WARNING)).isEmpty();
        }
    }

    @Test
    void anUplinkBetweenSitesNeedsASiteLink() throws Exception {
        SheetImport result = imported("Switch,Site,Uplink~n,Nord,s~s,Werk Süd,~t,Nord,n");

        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("2:3");
        assertThat(result.design().topology().all(Site.class).map(site -> site.id().value())).containsExactly("Nord", "Werk-Sud");
    }
}
