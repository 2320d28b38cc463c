package org.quorate.compose.consequences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Network;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;

class NewSubnetTest {

    private static final String PLAN = """
            quorate: 6
            topology:
              networks: [{name: lan, purpose: cluster, subnet: 10.0.0.0/24}, {name: san, purpose: storage, subnet: 10.0.3.0/24}]
              pdus: [{name: pdu, address: 10.0.0.31, port: {network: lan}}]
              storage:
                - name: filer
                  luns: [{name: a, device: "/dev/disk/by-path/ip-10.0.0.14:3260-iscsi-a"}]
                  ports: [{network: lan, address: 10.0.0.14}]
              hosts:
                - name: a
                  controller: {address: 10.0.0.21}
                  ports: [{network: lan, address: 10.0.0.11}, {network: san, address: 10.0.3.11}]
                  interfaces: {eth0: 10.0.0.11/24}
            cluster:
              name: c
              corosync: {links: [{number: 0, network: lan}, {number: 1, network: san}]}
              quorumDevices: [{name: witness, net: {host: 10.0.0.5}}]
              nodes: [{node: a, machine: a, addresses: [10.0.0.11, 10.0.3.11]}]
              resources:
                - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.200, cidr_netmask: 24}}
                - {primitive: dotted, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.201, cidr_netmask: 255.255.255.0}}
                - {primitive: routed, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 10.0.0.202, cidr_netmask: 32}}
                - {primitive: export, agent: "ocf:heartbeat:exportfs", parameters: {clientspec: 10.0.0.0/24 10.0.0.0/8}}
                - {primitive: web, agent: "ocf:heartbeat:apache", parameters: {statusurl: "http://10.0.0.200/24/status"}}
                - {primitive: fence, agent: "stonith:fence_apc", parameters: {ip: 10.0.0.31, pcmk_host_map: "a:1"}}
                - bundle: box
                  container: {engine: podman, options: {image: i, replicas: 3}}
                  network: {options: {ip-range-start: 10.0.0.100, host-netmask: 24}}
            """;

    private static Design read(String text) throws Exception {
        return DesignText.parse("design.yaml", text).design();
    }

    private static Edit change(Design design, String subnet) {
        Edit edit = Edit.put("", Components.with(Room.get(design, Network.class, "lan"), "subnet", Optional.of(subnet)));
        return Consequences.added(edit, design, _ -> false, UnaryOperator.identity());
    }

    private static String changed(String text, String subnet) throws Exception {
        Design design = read(text);
        return DesignText.print(change(design, subnet).apply(design), Comments.NONE);
    }

    private static String printed(String text) throws Exception {
        return DesignText.print(read(text), Comments.NONE);
    }

    private static String withPrefix22(String text) {
        return text.replaceAll("(\\.0\\.(?:0|11))/24", "$1/22").replace("netmask: 24", "netmask: 22").replace("255.255.255.0",
                "255.255.252.0");
    }

    @Test
    void allAddressesAndTheirNetmasksFollow() throws Exception {
        String expected = withPrefix22(PLAN).replace("10.0.0.", "172.20.4.").replace("172.20.4.0/8", "10.0.0.0/8");

        assertThat(changed(PLAN, "172.20.4.0/22")).isEqualTo(printed(expected));
    }

    @Test
    void aSubnetThatGrowsAroundItsAddressesChangesOnlyTheNetmasks() throws Exception {
        String plan = PLAN.replace("10.0.0.", "10.0.6.");
        String expected = withPrefix22(PLAN).replace("10.0.0.0/22", "10.0.4.0/22").replace("10.0.0.", "10.0.6.");

        assertThat(changed(plan, "10.0.4.0/22")).isEqualTo(printed(expected));
    }

    @Test
    void addressesMoveToIpv6AndBack() throws Exception {
        String six = changed(PLAN, "fd00::/64");

        assertThat(six).contains("fd00::b/64", "http://[fd00::c8]/24/status", "cidr_netmask: 128").doesNotContain("255.255", "10.0.0.11");
        assertThat(changed(six, "10.0.0.0/24")).contains("addresses: [10.0.0.11, 10.0.3.11]", "http://10.0.0.200/").doesNotContain("fd00");
    }

    @Test
    void addressesThatDoNotFitAreRefusedByName() {
        assertThatThrownBy(() -> changed(PLAN, "172.20.5.0/25")).isInstanceOf(RefusedEdit.class)
                .hasMessageStartingWith("172.20.5.0/25 is too small for the host numbers of vip (10.0.0.200), dotted (10.0.0.201)");
        assertThatThrownBy(() -> changed(PLAN.replace(".20", ".4").replace(".100", ".125"), "172.20.5.0/25"))
                .hasMessageContaining("a bundle replica (10.0.0.127)");
        assertThatThrownBy(() -> changed(PLAN, "10.0.3.0/24")).hasMessageStartingWith("a would get 10.0.3.11, which is already in use.");
    }

    @Test
    void ofTwoNetworksWithOneSubnetOnlyTheOwnPortsAndLinksMove() throws Exception {
        String plan = PLAN.replace("10.0.3.", "10.0.0.");

        assertThat(changed(plan, "172.20.5.0/24")).contains("addresses: [172.20.5.11, 10.0.0.11]", "{network: san, address: 10.0.0.11}",
                "{network: lan, address: 172.20.5.11}", "ip: 10.0.0.200");
        assertThat(change(read(plan), "172.20.5.0/24").assumed()).extracting(Assumed::value).contains("10.0.0.200");
    }

    @Test
    void aFirstSubnetMovesTheAddressesOfAPlanButNotOfAnImportedCluster() throws Exception {
        String plan = PLAN.replace(", subnet: 10.0.0.0/24", "");

        assertThat(changed(plan, "172.20.5.0/24")).contains("172.20.5.200").doesNotContain("10.0.0.11");
        assertThat(changed(plan + "  importedCib: true\n", "172.20.5.0/24")).doesNotContain("172.20.5.11");
    }

    @Test
    void anEditThatBringsItsOwnAddressesIsLeftAlone() throws Exception {
        Design design = read(PLAN);
        Design swapped = read(PLAN.replace("10.0.0.", "x.y.").replace("10.0.3.", "10.0.0.").replace("x.y.", "10.0.3."));

        assertThat(NewSubnet.completed(Edit.of("Import", _ -> swapped), design).apply(design)).isSameAs(swapped);
    }
}
