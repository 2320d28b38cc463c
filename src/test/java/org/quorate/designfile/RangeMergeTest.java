package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.compose.naming.Naming;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ElementId;

/// One takes an element out of a range while the other goes on working with the range.
class RangeMergeTest {

    private static final String BASE = """
            quorate: 9
            topology:
              pdus: [{name: pdu1..pdu2, address: "10.0.8.{n}"}]
              networks: [{name: ring0, purpose: cluster}]
              hosts:
                - defaults:
                    controller: {address: "10.0.9.{n}"} # iLO
                    ports: [{network: ring0, address: "10.0.0.{n}"}]
                # bought together
                - name: node1..node3 # leased
                  # per socket
                  cores: 8 # for now
                  supplies: [{source: pdu1, outlet: "{n}"}, {source: pdu2, outlet: "{n}"}]
              virtualMachines: [{name: guest1..guest2}]
            cluster:
              nodes: [{node: node1..node3}] # voters
              fencing: {by: [controller, pdus]}
              resources:
                - {primitive: vm1..vm2, agent: "ocf:heartbeat:VirtualDomain", meta: {remote-node: "guest{n}"}}
                - {primitive: web1..web2, agent: "systemd:nginx"}
              constraints:
                - {location: l1..l2, resource: "web{n}", node: "guest{n}", score: INFINITY}
            """;

    static Stream<Arguments> pairs() {
        List<String> others = List.of(BASE.replace("..node3", "..node4"), BASE.replace("..node3", "..node6"),
                BASE.replace("cores: 8", "cores: 16"), BASE.replace("10.0.9.", "10.0.7."), BASE.replace("INFINITY", "100"),
                BASE.replace("  virtualM", "    - {name: node4, supplies: [{source: pdu1, outlet: 4}]}\n  virtualM")
                        .replace("node3}]", "node3}, {node: node4}]"),
                BASE + "    - {location: a, resource: vm1, node: node3, score: 5}\n"
                        + "    - {location: b, resource: web1, node: guest2, score: 5}\n");
        return Stream.of("node1", "node2", "node3", "guest2", "resource.web1", "pdu1")
                .flatMap(id -> others.stream().map(other -> Arguments.of(id, other)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("pairs")
    void theMergeIsWhatOneAfterTheOtherWouldHaveMade(String id, String other) throws UnusableFileException {
        String renamed = renamed(BASE, id);
        for (String merged : List.of(merged(renamed, other), merged(other, renamed))) {
            assertThat(parsed(merged).design()).as(merged).isEqualTo(parsed(renamed(other, id)).design());
            assertThat(merged).contains("- defaults:", "\"} # iLO", "fencing: {by").doesNotContain("fence-", "links", "nodeId", "machine:");
            assertThat(List.of("# bought together", "# leased", "# per socket", "# for now", "# voters"))
                    .allSatisfy(comment -> assertThat(merged).containsOnlyOnce(comment));
        }
    }

    @Test
    void whatOneChangesForAllCountsForThePartThatTheOtherHasCutOff() throws UnusableFileException {
        String cut = BASE.replace("name: node1..node3", "name: node1..node2").replace("  virtualM", """
                    - name: node3
                      cores: 8
                      memory: 4096
                  virtualM\
                """);
        assertThat(merged(BASE.replace("cores: 8", "cores: 16"), cut)).isEqualTo(cut.replace("cores: 8", "cores: 16"));
    }

    @Test
    void devicesThatFollowAreNoReasonForAConflict() throws UnusableFileException {
        String five = BASE.replace("..node3", "..node5");
        assertThat(merged(five, BASE.replace("..node3", "..node4"))).isEqualTo(five);
    }

    @Test
    void theLineFromWhichTheyFollowIsOne() throws UnusableFileException {
        assertThat(new DesignMerge(parsed(BASE), parsed(BASE.replace("pdus]", "pdus], user: a")),
                parsed(BASE.replace("pdus]", "pdus], user: b"))).conflicts()).containsExactly("cluster › fencing › user");
    }

    private static String merged(String ours, String theirs) throws UnusableFileException {
        DesignMerge merge = new DesignMerge(parsed(BASE), parsed(ours), parsed(theirs));
        assertThat(merge.conflicts()).isEmpty();
        return merge.text(Side.OURS);
    }

    private static String renamed(String text, String id) throws UnusableFileException {
        DesignText.Parsed old = parsed(text);
        return DesignText.write(old.followingDevices().with(Naming.of(old.design(), ElementId.of(id), "lion").choices().getFirst().edit())
                .apply(old.design()), old.comments());
    }

    private static DesignText.Parsed parsed(String text) throws UnusableFileException {
        return DesignText.parse("shop.yaml", text);
    }
}
