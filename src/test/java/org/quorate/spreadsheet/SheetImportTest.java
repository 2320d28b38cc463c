package org.quorate.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.OnNode;
import org.quorate.model.Network;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Score;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;

class SheetImportTest {

    private static void assertImports(String rows, String machines) throws Exception {
        SheetImport result = Imports.of(rows.replace('~', '\n'));

        assertThat(Imports.machines(result)).isEqualTo(machines);
        assertThat(result.hasErrors()).as("%s", result.problems()).isFalse();
        assertThat(Imports.of(result.design(), rows.replace('~', '\n').getBytes(StandardCharsets.UTF_8)).design())
                .isEqualTo(result.design());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VM,vCPUs,Memory (MiB)~a,2,4096                          | VM a 2 4
            Name,Runs on,Rack,BMC~a,H1,,~h1.example,,R1,192.0.2.1   | host h1.example R1 192.0.2.1; VM a h1.example
            Name,Runs on~h1,~h2,~a,h1                               | host h1; host h2; VM a h1
            Name,Fixed host~a,                                      | VM a
            Name,Type~h1,VM host~a,KVM guest~s1,Switch              | host h1; VM a
            Name,VM~h1,no~a,yes                                     | host h1; VM a
            Name,Cores,vCPU~h1,32,~a,,4~Total,32,4                  | host h1 32; VM a 4
            Name,Role~a,guest~h1,node                               | host h1 Cluster node; VM a Guest node
            Name,Hypervisor~h1,VMware ESXi 8                        | host h1
            Name,CPUs~Hosts~h1,8~VMs~a,2                            | host h1 8; VM a 2
            Host,Rack,RAM,VM,RAM~h1,R1,256,a,4~h1,R1,256,b,8        | host h1 R1; VM a h1 4; VM b h1 8
            Host,Rack~h1,R1~~VM,Host,vCPU~a,h1,2                    | host h1 R1; VM a h1 2
            """)
    void eachRowIsAHostOrAVm(String rows, String machines) throws Exception {
        assertImports(rows, machines);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name,Memory~a,16384~b,1024~c,2 GB                       | host a 16; host b 1; host c 2
            Name,Memory~a,1024~b,1024~Total (2 hosts),2048          | host a 1024; host b 1024
            Name;RAM (MB)~a;16.384                                  | host a 16
            Name,CPU,CPU %~a,2 x 16,80~b,8 cores,5                  | host a 32; host b 8
            Name,CPUs,Cores per CPU~a,2,16                          | host a 32
            Name,Sockets,Cores per socket~a,2.0,8.0~b,,             | host a 16; host b
            Name,RAM (MB)~,MB~a,2048                                | host a 2
            ,LAN,iLO~Name,IP,IP~a,192.0.2.1/24,yes                  | host a 192.0.2.1
            Name,iLO~,IP~a,192.0.2.9                                | host a 192.0.2.9
            Name,iLO (password),iLO (model)~a,Xyzzy,G5              | host a
            Name,PDU~a,left/1~b,left/1                              | host a left/1; host b left/1
            Name,Location~a,DC1 / Rack 4 / U2~b,Rack B~c,Hall 2     | host a DC1 Rack 4 DC1; host b Rack B; host c Hall 2
            Name,CPU~a,Xeon 6338                                    | host a
            Name,Rack,PSU 1~a,R1 U3,pdu-a:3~b,R1/U5,pdu-a port 4    | host a R1 pdu-a 3; host b R1 pdu-a 4
            Name,Rack / U,Switch~a,A-01 / 12,sw1 Gi1/0/3            | host a A-01 sw1
            Name,Rack,Site~a,1,N~b,1,N~c,1,S~d,1,S                  | host a N 1 N; host b N 1 N; host c S 1 S; host d S 1 S
            Name,Mgmt IP,iLO~a,192.0.2.1/24,https://192.0.2.9/      | host a 192.0.2.1 192.0.2.9
            Name,Mgmt IP,Status~a,192.0.2.1,live~b,,retired         | host a
            Name,iDRAC~a,Enterprise~b,Enterprise~c,zeus             | host a; host b; host c zeus
            """)
    void valuesAreReadAsPeopleWriteThem(String rows, String machines) throws Exception {
        assertImports(rows, machines);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Name,Rack,CPUs~a,R1,~a,,8                               | host a R1 8
            Name,PDU,Outlet~a,p,1~a,q,2~b,p,3~b,p,4                 | host a p 1 q 2; host b p 3 p 4
            Name,PDU,CPUs~a,p:1,~a,p:1,8                            | host a 8 p 1
            Name,NIC,IP~a,iLO,10.9.0.1~a,eno1,~a,eno2,10.0.0.1      | host a 10.0.0.1 10.9.0.1
            Name,Network,IP~a,lan,10.1.0.1~a,cluster,10.0.0.1       | host a 10.0.0.1 10.1.0.1
            Name,Rack,CPUs~a,R1,2~b,same,〃~ditto,'',As above       | host a R1 2; host b R1 2; host ditto R1 2
            Name,Rack,CPUs~a,R1,2~b,R1,4~Capacity,,6                | host a R1 2; host b R1 4
            Name,Feed A,,Feed B,~,PDU,Outlet,PDU,Outlet~a,p,1,q,2   | host a p 1 q 2
            """)
    void rowsCompleteEachOther(String rows, String machines) throws Exception {
        assertImports(rows, machines);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name,Role~a,node~a,remote                   | ERROR   | 3:2 | host a Cluster node
            Name,IP~a,10.0.0.1~a,10.0.0.2               | ERROR   | 3:2 | host a 10.0.0.1
            Name,PDU~a,p~b,p~c,p~a,q                    | ERROR   | 5:2 | host a p; host b p; host c p
            Name,Rack~a,#REF!                           | ERROR   | 2:2 | host a
            Name,Rack~a,#N/A                            | WARNING | 2:2 | host a
            Name,Rack~a,same                            | WARNING | 2:2 | host a
            Name,BMC~a,10.0.0.1~b,same                  | WARNING | 3:2 | host a 10.0.0.1; host b
            Name,Rack~a,R1~b,ditto                      | INFO    | 3:2 | host a R1; host b R1
            Name,PDU~a,p~a,q                            | INFO    | 3:2 | host a p q
            """)
    void aDoubtfulCellIsNamed(String rows, Severity severity, String place, String machines) throws Exception {
        SheetImport result = Imports.of(rows.replace('~', '\n'));

        assertThat(Imports.machines(result)).isEqualTo(machines);
        assertThat(Imports.places(result, severity)).containsExactly(place);
    }

    @Test
    void netBoxExportsNeedNoOptions() throws Exception {
        assertImports("""
                Name,Status,Site,Location,Rack,Role,Type,IP Address,IPv4 Address
                n1,Active,North,A,R1,Server,R650,192.0.2.11/24,192.0.2.11/24
                n2,Active,North,B,R1,Server,R650,,
                s1,Active,North,B,R1,Access Switch,S1,,
                ,Active,North,B,R1,Shelf,S2,,
                """, "host n1 North A R1 North 192.0.2.11; host n2 North B R1 North");
        assertImports("Name,Status,Site,Role,Tenant,VCPUs,Memory (MB),Device~a,Active,North,Router,,2.00,4096,n1",
                "host n1 North; VM a n1 2 4");
    }

    @Test
    void rvToolsExportsNeedNoOptions() throws Exception {
        assertImports("Host,Datacenter,# CPU,Cores per CPU,# Cores,# Memory,# vCPUs,vRAM~esx1,North,2,12,24,196000,51,8192",
                "host esx1 North 24 196000 MiB");
        assertImports("""
                VM,Powerstate,Template,DNS Name,CPUs,Memory,min Required EVC Mode Key,Primary IP Address,Host
                web 1,poweredOn,False,web1.example,2,1024,,192.0.2.1,esx1
                base,poweredOff,True,,2,1024,,,esx1
                """, "host esx1; VM web 1 esx1 2 1 192.0.2.1");
    }

    @Test
    void aWordIsNoAddressAndAnUnknownRoleNoNode() throws Exception {
        SheetImport result = Imports.of("Name,Role,IP,iLO,iLO user\nn1,node,DHCP,yes,fencer\nn2,Database,,,");

        assertThat(Imports.machines(result)).isEqualTo("host n1 Cluster node; host n2");
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("1:2", "2:3", "2:4", "2:5");
    }

    @Test
    void allProblemsAppearAtOnce() throws Exception {
        SheetImport result = Imports.of("Name,Rack,Cabinet,CPUs,RAM,BMC user\na,,R2,x,4096,\nb,,,,64,root/Xyzzy\nb,R1,,,,\nb,R3,,,,");

        assertThat(Imports.places(result, Severity.ERROR)).containsExactly("1:3", "2:4", "2:5", "3:6", "5:2");
        assertThat(result.design().topology().all(Host.class)).allMatch(host -> host.memory().isEmpty());
        assertThat(result.problems().toString()).doesNotContain("Xyzzy");
    }

    @Test
    void aCellThatAVmCannotHaveIsReported() throws Exception {
        assertThat(Imports.places(Imports.of("Name,Runs on,Rack\nh1,,R1\na,h1,R1\nb,h1,R2"), Severity.WARNING)).containsExactly("4:3");
    }

    @Test
    void theQuorumDeviceCountsVirtualNodes() throws Exception {
        Design design = Imports.of("Name,Role,Type\nq,qdevice,physical\na,node,VM\nb,node,VM\nc,node,VM").design();
        Design physical = Imports.of("Name,Role\nq,qdevice\na,node\nb,node\nc,node").design();

        assertThat(design.topology().all(QuorumDevice.class).toList()).isEqualTo(physical.topology().all(QuorumDevice.class).toList());
    }

    private static SheetImport merged(Design design, String csv) throws Exception {
        return Imports.of(design, csv.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> networksOfVms(Design design) {
        return design.topology().all(VirtualMachine.class).flatMap(vm -> vm.ports().stream()).map(port -> port.network().value()).toList();
    }

    @Test
    void aVmIsOnALinkOnlyIfItsAddressIs() throws Exception {
        Network office = new Network(ElementId.of("office"), "office", Network.Purpose.SERVICE, Optional.of("10.40.0.0/16"), false);
        String csv = "VM,Role,IP\na,Opaque VM,10.30.0.1\nb,,10.20.0.9\nc,,10.40.7.1\nn1,node,10.20.0.1";
        SheetImport result = merged(Edit.put("", office).apply(Design.EMPTY), csv);

        assertThat(networksOfVms(result.design())).containsExactly("vm-network", "ring0", "office");
        assertThat(Imports.machines(result)).contains("10.30.0.1", "10.20.0.9", "10.40.7.1");
        assertThat(merged(result.design(), csv).design()).isEqualTo(result.design());
    }

    @Test
    void aVmJoinsTheLinkWhenItBecomesAClusterNode() throws Exception {
        Design design = Imports.of("VM,IP\na,10.30.0.1").design();
        SheetImport node = merged(design, "VM,Role\na,node");

        assertThat(design.topology().all(Network.class)).extracting(Network::purpose).containsExactly(Network.Purpose.SERVICE);
        assertThat(networksOfVms(node.design())).containsExactly("ring0");
        assertThat(Imports.machines(node)).isEqualTo("VM a Cluster node 10.30.0.1");
    }

    @Test
    void aManagedVmPrefersTheNodeOnWhichItRuns() throws Exception {
        SheetImport result = Imports.of("Name,Role,Runs on\nn1.example,node,\nn2,node,\na,Opaque VM,N1\nb,guest,n1 / n2");

        assertThat(result.design().topology().all(LocationConstraint.class).map(LocationConstraint::place).filter(OnNode.class::isInstance))
                .containsExactly(new OnNode("n1.example", Score.of(100)));
        assertThat(Imports.places(result, Severity.WARNING)).containsExactly("5:3");
        assertThat(RowPreview.of(result).get(2).cells()).extracting(RowPreview.CellChange::after).contains("n1.example (preferred)");
        for (String host : List.of("n1", "n2", "n3")) {
            SheetImport again = merged(result.design(), "VM,Runs on\na," + host);
            assertThat(again.design()).isEqualTo(result.design());
            assertThat(again.problems()).hasSize(host.equals("n1") ? 0 : 1);
        }
    }
}
