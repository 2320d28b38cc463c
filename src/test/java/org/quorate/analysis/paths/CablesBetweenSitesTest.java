package org.quorate.analysis.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignText;
import org.quorate.model.PhysicalElement;

/// Tests two nodes whose cables leave their sites. Only their addresses show the network of their Corosync link.
class CablesBetweenSitesTest {

    @SuppressWarnings("InlineFormatString")
    private static final String DESIGN = """
            quorate: 4
            topology:
              sites: [{name: here}, {name: there}]
              siteLinks: [{name: fibre, from: here, to: there, networks: [%s]}]
              networks: [{name: ring, purpose: cluster}, {name: other, purpose: management}]
              switches:
                - {name: near, place: here}
                - {name: far, place: there, networks: [ring]}
                - {name: leaf, place: here, uplinks: [far]}
              hosts:
                - {name: h1, place: here, ports: [{network: ring, address: 10.0.0.1, through: near}]}
                - {name: h2, place: here, ports: [{network: ring, address: 10.0.0.2%s}]}
            cluster:
              name: demo
              nodes: [{node: n1, machine: h1, addresses: [10.0.0.1]}, {node: n2, machine: h2, addresses: [10.0.0.2]}]
            """;

    @ParameterizedTest
    @CsvSource({"ring, near, near, CUT", "ring, near, fibre, WORKS", "ring, far, fibre, CUT", "ring, leaf, other, WORKS",
            "other, leaf, other, CUT", "ring, '', far, ASSUMED"})
    void aPathNeedsTheLinkOnlyIfItsCablesLeaveTheSite(String carried, String device, String failed, Route.Status status) throws Exception {
        String design = DESIGN.formatted(carried, device.isEmpty() ? "" : ", through: " + device);

        assertThat(membershipAfter(design, failed)).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"a-b, CUT", "b-c, CUT", "a-c, WORKS"})
    void trafficContinuesFromTheSiteOfItsSwitch(String failed, Route.Status status) throws Exception {
        String design = """
                quorate: 4
                topology:
                  sites: [{name: a}, {name: b}, {name: c}]
                  siteLinks: [{name: a-b, from: a, to: b}, {name: b-c, from: b, to: c}, {name: a-c, from: a, to: c}]
                  networks: [{name: ring, purpose: cluster}]
                  switches: [{name: sw-b, place: b}, {name: sw-c, place: c}]
                  hosts:
                    - {name: h1, place: a, ports: [{network: ring, address: 10.0.0.1, through: sw-b}]}
                    - {name: h2, place: c, ports: [{network: ring, address: 10.0.0.2, through: sw-c}]}
                cluster:
                  name: demo
                  nodes: [{node: n1, machine: h1, addresses: [10.0.0.1]}, {node: n2, machine: h2, addresses: [10.0.0.2]}]
                """;

        assertThat(membershipAfter(design, failed)).isEqualTo(status);
    }

    private static Route.Status membershipAfter(String design, String failed) throws Exception {
        Facts facts = Facts.of(DesignText.parse("design", design).design().topology());
        List<Node> nodes = facts.nodes().clusterNodes();
        Route route = Routes.of(facts).of(Flows.of(facts).membership(nodes.getFirst(), nodes.getLast()).getFirst());
        Part part = Part.of(facts.topology().named(PhysicalElement.class, failed).orElseThrow().id());
        return route.state(FaultTree.of(facts).outage(List.of(part))).status();
    }
}
