package org.quorate.advice.cure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.advice.cure.DraftCase.cords;
import static org.quorate.advice.cure.DraftCase.finished;
import static org.quorate.advice.cure.DraftCase.levels;
import static org.quorate.advice.cure.DraftCase.read;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.advice.Advise;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.copying.PeerNode;
import org.quorate.finding.Severity;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.edit.Assumed;
import org.quorate.rules.resources.AttributeTypo;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.event.Event;

class NodeCuresTest {

    private static Design withCopyOf(String peer, Design design) {
        Facts facts = Facts.of(design.topology());
        return new PeerNode(new Draft(design, facts), facts.nodes().find(peer).orElseThrow()).add(Optional.empty(), List.of()).edit()
                .apply(design);
    }

    private static List<String> eligible(Design design, String resource) {
        Facts facts = Facts.of(design.topology());
        return facts.locations().allowed(facts.resources().find(resource).orElseThrow()).stream().map(Node::name).toList();
    }

    @Test
    void remoteNodesGetTheMemoryThatTheyLack() throws IOException {
        Facts after = Facts.of(finished(read("remote-nodes-full")).topology());

        assertThat(after.nodes().of(Node.Kind.REMOTE)).hasSize(2)
                .allSatisfy(node -> assertThat(Capacity.of(after).offer(node)).isEqualTo(Map.of("memory", 96 * 1024)));
    }

    @Test
    void missingCpusNeedAnotherNode() throws IOException {
        Design draft = read("remote-nodes-full", "memory: 65536", "cpu: 16", "memory: 49152", "cpu: 12");
        Facts after = Facts.of(finished(draft).topology());

        assertThat(Capacity.of(after).offer(after.nodes().find("r3").orElseThrow())).isEqualTo(Map.of("cpu", 16));
        assertThat(after.fencing().device("fence-r3").orElseThrow().address()).contains("198.51.100.23");
        assertThat(Advise.first(draft).text()).contains("Add the remote node r3").doesNotContain("Add the node r3");
        assertThat(Advise.first(draft).edit().assumed()).contains(new Assumed("address of r3", "192.0.2.23", List.of("r3")),
                new Assumed("BMC address", "198.51.100.23 for r3", List.of("r3")));
    }

    @Test
    void aServiceOnTheOnlyRemoteNodeGetsASecondOne() throws IOException {
        Design after = finished(read("attribute-typo", "r1..r2", "r1..r1", "    - {entry: r2, attributes: {tier: fronted}}\n", ""));

        assertThat(eligible(after, "web")).containsExactly("r1", "r2");
    }

    @Test
    void threeNodesThatMustSurviveTheLossOfTwoBecomeFive() throws IOException {
        Design draft = read("attribute-typo", "fronted", "frontend");
        Trouble trouble = Advise.trouble(draft, Stream.of("n1", "n2")
                .<Event>map(name -> new Event.Fail(Part.of(draft.topology().named(Host.class, name).orElseThrow().id()))).toList());
        assertThat(new AddNode().against(trouble)).singleElement().satisfies(candidate -> assertThat(
                candidate.edit().apply(draft).topology().all(ClusterNode.class).map(ClusterNode::name)).endsWith("n3", "n4", "n5"));
    }

    @Test
    void aNewNodeIsPoweredFencedAndConstrainedLikeItsPeer() throws IOException {
        Design after = withCopyOf("n3", read("both-cords-one-pdu", "  constraints:\n", """
                    - {primitive: batch, agent: "systemd:batch"}
                    - {primitive: mail, agent: "systemd:postfix"}
                  constraints:
                    - {location: batch-n2, resource: batch, node: n2, score: 100, discovery: exclusive}
                    - {location: batch-n3, resource: batch, node: n3, score: 50, discovery: exclusive}
                    - {location: mail-n3, resource: mail, node: n3, score: -INFINITY}
                """));

        assertThat(cords(after, "n4")).containsExactly("left-a:4", "left-b:4");
        assertThat(levels(after, "n4")).containsExactly(List.of("fence-n4"), List.of("fence-left-a", "fence-left-b"));
        assertThat(after.topology().named(ClusterNode.class, "n4").orElseThrow().addresses()).containsExactly("192.0.2.4");
        assertThat(eligible(after, "batch")).containsExactly("n2", "n3", "n4");
        assertThat(eligible(after, "mail")).doesNotContain("n4");
        assertThat(Advise.CHECKER.check(after).findings())
                .noneMatch(finding -> finding.rule().startsWith("FEN") && finding.severity() == Severity.ERROR);
    }

    @Test
    void aCloneWithTooFewInstancesGetsAnotherNode() throws IOException {
        Design after = finished(read("attribute-typo", "fronted", "frontend", "within: 300", "instances: 2", "resource: web,",
                "resource: webs,", "  constraints:\n", "    - {clone: webs, of: web, meta: {clone-max: 2}}\n  constraints:\n"));

        assertThat(eligible(after, "webs")).containsExactly("r1", "r2", "r3");
        assertThat(after.topology().named(Clone.class, "webs").orElseThrow().meta("clone-max")).contains("3");
    }

    @Test
    void aMisspeltAttributeIsCorrectedInsteadOfAddingAConstraint() throws IOException {
        for (String typo : List.of("tier: fronted", "teir: frontend")) {
            Design draft = read("attribute-typo", "tier: fronted", typo);

            assertThat(finished(draft).topology()).isEqualTo(read("attribute-typo", "fronted", "frontend").topology());
            assertThat(Advise.CHECKER.check(draft).findings()).filteredOn(finding -> finding.rule().equals("RES-28")).singleElement()
                    .satisfies(finding -> assertThat(finding.because())
                            .contains("web-where requires tier=frontend, but r2 has %s.".formatted(typo.replace(": ", "="))));
        }
    }

    @Test
    void anotherValueIsNoTypo() throws IOException {
        for (List<String> values : List.of(List.of("frontend", "backend"), List.of("rack1", "rack2"), List.of("room-a", "room-b"))) {
            Facts facts = Facts.of(read("attribute-typo", "frontend", values.getFirst(), "fronted", values.getLast()).topology());

            assertThat(AttributeTypo.excluding(facts, facts.resources().find("web").orElseThrow())).isEmpty();
        }
    }

    @Test
    void theOnlyClusterNodeGetsAPartner() throws IOException {
        Design draft = read("../chosen-settings/one-cluster-node");
        CheckedDesign result = Advise.goals(draft).advice().getLast().after();
        Facts facts = result.facts();

        assertThat(result.goals().misses()).isEmpty();
        assertThat(facts.nodes().clusterNodes()).hasSize(2).allMatch(facts.fencing()::isCovered);
        assertThat(FenceDelays.of(facts).isRace()).isFalse();
    }
}
