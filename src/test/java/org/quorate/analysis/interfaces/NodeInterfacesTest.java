package org.quorate.analysis.interfaces;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.interfaces.Presence.Reason;
import org.quorate.designfile.DesignText;
import org.quorate.model.Primitive;

class NodeInterfacesTest {

    private static final String COMPLETE = "lo: 127.0.0.1/8, eno1: 192.0.2.1/24, eno2: 10.20.0.1/24, eno3: ''";

    private static Reason reason(String interfaces, String resources) throws Exception {
        Facts facts = Facts.of(DesignText.parse("design.yaml", """
                quorate: 6
                topology:
                  hosts: [{name: a, interfaces: {%s}}]
                cluster:
                  nodes: [{node: a}]
                  resources: [%s]
                """.formatted(interfaces, resources)).design().topology());
        Primitive address = facts.topology().named(Primitive.class, "vip").orElseThrow();
        return NodeInterfaces.of(facts).on(address, facts.nodes().find("a").orElseThrow()).reason();
    }

    private static String address(String parameters) {
        return "{primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {%s}}".formatted(parameters);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            PRESENT         | ip: 192.0.2.9
            PRESENT         | ip: 192.0.2.9, cidr_netmask: 32
            PRESENT         | ip: 192.0.2.9, cidr_netmask: 255.255.255.0, nic: 'eno1:1'
            NO_SUBNET       | ip: 192.0.2.9, cidr_netmask: 16
            NO_SUBNET       | ip: 203.0.113.9, cidr_netmask: 24
            NO_SUBNET       | ip: 203.0.113.9, nic: eno2
            NO_SUBNET       | ip: 192.0.2.9, nic: eno2
            PRESENT         | ip: 203.0.113.9, cidr_netmask: 24, nic: eno2
            PRESENT         | ip: 203.0.113.9, cidr_netmask: 24, nic: eno3
            PRESENT         | ip: 203.0.113.9, cidr_netmask: 32, nic: lo
            OTHER_INTERFACE | ip: 192.0.2.9, cidr_netmask: 24, nic: eno2
            NO_INTERFACE    | ip: 192.0.2.9, cidr_netmask: 24, nic: eth0
            NOT_STATED      | ip: 10.8.0.9, cidr_netmask: 24, nic: tun0
            UNDESCRIBED     | ip: '2001:db8::9', cidr_netmask: 64
            PRESENT         | ip: 'fe80::9', nic: eno1
            """)
    void aCompleteListDecidesAsTheAgentDoes(Reason expected, String parameters) throws Exception {
        assertThat(reason(COMPLETE, address(parameters))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            NO_LIST     | eno1: 192.0.2.1/24                           | ip: 192.0.2.9, nic: eno2
            UNDESCRIBED | eno1: 192.0.2.1/24                           | ip: 203.0.113.9
            UNDESCRIBED | lo: '', eno1: ''                             | ip: 203.0.113.9
            UNDESCRIBED | lo: 127.0.0.1/8, eno1: 192.0.2.1/32          | ip: 192.0.2.9
            UNDESCRIBED | lo: 127.0.0.1/8, eno1: 192.0.2.1             | ip: 192.0.2.9
            NOT_LISTED  | lo: 127.0.0.1/8, eno1: 192.0.2.1/24, '*': '' | ip: 192.0.2.9, nic: eno2
            """)
    void anIncompleteListProvesNoLack(Reason expected, String interfaces, String parameters) throws Exception {
        assertThat(reason(interfaces, address(parameters))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"'#uname', a, NO_INTERFACE", "'#uname', b, PRESENT", "room, 7, UNDESCRIBED"})
    void aRuleCanSelectTheInterface(String attribute, String value, Reason expected) throws Exception {
        String resource = """
                {primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: [
                    {rule: {score: INFINITY, expressions: [{attribute: '%s', operation: eq, value: %s}]}, values: {nic: ens5}},
                    {values: {nic: eno1, ip: 192.0.2.9}}]}""".formatted(attribute, value).replace('\n', ' ');

        assertThat(reason(COMPLETE, resource)).isEqualTo(expected);
    }

    @Test
    void anotherResourceCanCreateTheInterfaceOrTheRoute() throws Exception {
        String vlan = "{primitive: vlan, agent: 'ocf:heartbeat:iface-vlan', parameters: {vlan_interface: eno1, vlan_id: 7}}, ";
        String first = address("ip: 203.0.113.8, cidr_netmask: 24, nic: eno2").replace("vip", "first") + ", ";

        assertThat(reason(COMPLETE, vlan + address("ip: 203.0.113.9, nic: eno1.7"))).isEqualTo(Reason.NOT_STATED);
        assertThat(reason(COMPLETE, first + address("ip: 203.0.113.9"))).isEqualTo(Reason.NOT_STATED);
    }
}
