package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.AgentName;

class TrafficTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_ipmilan     | ipaddr=fd00::1                                | FENCING           | 623/udp fd00::1
            fence_ipmilan     | ip=bmc ipport=6230                            | FENCING           | 6230/udp bmc
            fence_ipmilan     | ip=bmc ipport=SECRET                          | FENCING           | unknown/udp bmc
            fence_apc         | ip=pdu ssh=1                                  | FENCING           | 22/tcp pdu
            fence_apc         | ip=pdu ssh=SECRET                             | FENCING           | pdu
            fence_apc_snmp    | ip=pdu udpport=1161                           | FENCING           | 1161/udp pdu
            fence_vmware_rest | ip=vc ssl_insecure=1                          | FENCING           | 443/tcp vc
            fence_xenapi      | session_url=https://root:p@s/s@xen/           | FENCING           | 443/tcp xen
            fence_aws         | region=eu-west-1                              | FENCING           | 443/tcp
            fence_shop        | ip=box                                        | FENCING           | box
            Filesystem        | fstype=nfs device=[fd00::2]:/a@b              | STORAGE           | 2049/tcp fd00::2
            Filesystem        | fstype=nfs device=nas:/a options=port=9       | STORAGE           | unknown/tcp nas
            Filesystem        | fstype=cifs device=//me:word@nas/a            | STORAGE           | 445/tcp nas
            iscsi             | portal=10.0.0.9:3261                          | STORAGE           | 3261/tcp 10.0.0.9
            VirtualDomain     | hypervisor=qemu:///system                     | MIGRATION_CONTROL | 16514/tcp <node>
            VirtualDomain     | remoteuri=qemu+ssh://root@%n-m:2222/system    | MIGRATION_CONTROL | 2222/tcp %n-m
            VirtualDomain     | migration_network_suffix=-m migrateport=50000 | LIVE_MIGRATION    | 50000/tcp <node>-m
            apache            | configfile=/etc/httpd.conf                    | CLIENTS           | unknown/tcp
            """)
    void parametersDecidePortsAndHosts(String type, String parameters, Traffic.Kind kind, String expected) {
        Map<String, String> values =
                Stream.of(parameters.split(" ")).map(pair -> pair.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        AgentName agent = kind == Traffic.Kind.FENCING ? fenceAgent(type) : AgentName.ocf("heartbeat", type);

        Traffic traffic =
                AgentDescriptions.bundled().describe(agent).of("a", name -> Optional.ofNullable(values.get(name)), "SECRET"::equals)
                        .traffic(kind).orElseThrow();

        assertThat(Stream.concat(traffic.ports().stream(), traffic.hosts().stream())).containsExactly(expected.split(" "));
    }

    @Test
    void defaultPortsAreThoseOfTheAgentsMetadata() {
        AgentCatalogue catalogue = AgentCatalogue.bundled();
        Map<AgentName, String> defaults = new HashMap<>();
        catalogue.entries().forEach(entry -> catalogue.find(entry.name()).flatMap(agent -> agent.parameter("ipport"))
                .flatMap(Parameter::preset).ifPresent(port -> defaults.put(entry.name(), port)));

        assertThat(defaults).hasSizeGreaterThan(30).allSatisfy((name, port) -> {
            AgentBehaviour agent = AgentDescriptions.bundled().describe(name).of("a", key -> Optional.of(key).filter("ipaddr"::equals));
            Traffic traffic = agent.traffic(Traffic.Kind.FENCING_NOTICE).or(() -> agent.traffic(Traffic.Kind.FENCING)).orElseThrow();
            assertThat(traffic.ports()).as(name.type()).singleElement().asString().startsWith(port + "/");
        });
    }

    private static AgentName fenceAgent(String type) {
        return new AgentName("stonith", Optional.empty(), type);
    }
}
