package org.quorate.model.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Scenario;
import org.quorate.model.Template;

class RemovalTest {

    private static Design without(Design design, ElementId... ids) {
        return Edit.remove("Delete", List.of(ids)).apply(design);
    }

    @Test
    void anEmptiedHostListDoesNotUncoverThatOfTheTemplate() {
        Design plain = threeNodes();
        Primitive device = plain.topology().named(Primitive.class, "fence-pdu-c1").orElseThrow();
        Template template = new Template(ElementId.of("pdus"), "pdus", device.agent(), Optional.empty(),
                List.of(NvSet.of(Nv.of("pcmk_host_list", "node1,node3"))), List.of(), List.of(), Operations.NONE, Foreign.NONE);
        Primitive listing = device.withAgent(AgentName.OF_TEMPLATE).withTemplate(Optional.of("pdus"))
                .withInstanceAttributes(List.of(NvSet.of(Nv.of("pcmk_host_list", "node3"))));

        Design after = without(Edit.put("", List.of(template, listing)).apply(plain), ElementId.of("node3"));

        Primitive effective = Facts.of(after.topology()).topology().named(Primitive.class, "fence-pdu-c1").orElseThrow();
        assertThat(FenceTargets.of(effective).nodes()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("org.quorate.model.edit.DesignsWithEverything#all")
    void nothingElseRefersToWhatIsGone(Design design) {
        for (Element element : DesignsWithEverything.some(design)) {
            Design after = without(design, element.id());
            Set<ElementId> there = after.topology().elements().ids();
            assertThat(DesignsWithEverything.ids(after.topology())).as("ids without " + element.id()).isSubsetOf(there);
            assertThat(after.diagram().spots().keySet()).isSubsetOf(there);
            Set<String> spokenOf =
                    after.topology().elements().stream().flatMap(each -> DesignsWithEverything.texts(each).stream())
                            .collect(Collectors.toSet());
            spokenOf.retainAll(names(design));
            assertThat(spokenOf).as("names without " + element.id()).isSubsetOf(names(after));
        }
    }

    /// Names of elements and of the guest nodes that they make.
    private static Set<String> names(Design design) {
        return Stream.concat(design.topology().elements().stream().map(Element::name),
                design.topology().all(Primitive.class).flatMap(primitive -> primitive.guestNode().stream())).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @MethodSource("org.quorate.model.edit.DesignsWithEverything#all")
    void oneAfterTheOtherIsAsBothAtOnce(Design design) {
        List<Element> some = DesignsWithEverything.some(design);
        for (int i = 1; i < some.size(); i++) {
            ElementId first = some.get(i - 1).id();
            ElementId second = some.get(i).id();
            assertThat(without(without(design, first), second)).as(first + ", " + second).isEqualTo(without(design, first, second));
        }
    }

    @Test
    void whatCannotBeWithoutItGoesTooAndTheRestIsKept() {
        Design design =
                Designs.cluster().nodes(2).resource("web").resource("ip").resource("db").group("shop", "web", "ip").clone("twice", "db")
                        .location("web", "node1", "100").location("ip", "node2", "100").order("db", "web").design();
        Design after = without(design, Designs.id("web"), Designs.id("db"));
        assertThat(after.topology().named(Group.class, "shop").orElseThrow().members()).containsExactly("ip");
        assertThat(names(design)).contains("twice").hasSize(names(after).size() + 5);
        assertThat(Removal.closure(after, List.of(Designs.id("ip")))).contains(Designs.id("shop"));
    }

    private static Design threeNodes() {
        return FixedDesigns.named("three-node-remotes-guests");
    }

    private static Optional<String> parameter(Design design, String device, String name) {
        return design.topology().named(Primitive.class, device).orElseThrow().parameter(name);
    }

    @Test
    void fenceDevicesForgetANodeThatGoes() {
        Design after = without(threeNodes(), ElementId.of("node1"), ElementId.of("node3"));
        assertThat(parameter(after, "watchdog", "pcmk_host_list")).contains("node2,remote1,remote2");
        assertThat(parameter(after, "fence-pdu-a1", "pcmk_host_map")).contains("remote1:2");
        assertThat(after.topology().named(Primitive.class, "fence-node1")).as("it has nobody left to fence").isEmpty();
        assertThat(parameter(after, "fence-pdu-c1", "pcmk_host_map")).as("it stays with its PDU").isEmpty();
    }

    @Test
    void thePdusDeviceGoesWithIt() {
        Design after = without(threeNodes(), ElementId.of("pdu-b1"), ElementId.of("pdu-b2"));
        assertThat(after.topology().fenceDevices().map(Primitive::name)).contains("fence-pdu-a1").doesNotContain("fence-pdu-b1",
                "fence-pdu-b2");
        assertThat(names(after)).contains("fl-remote2-1").doesNotContain("fl-remote2-2");
    }

    @Test
    void delaysByNodeFollowTheNodes() {
        Design design = Designs.cluster().nodes(3).fence("all", "fence_ipmilan", "node1", "node2", "node3")
                .param("all", "pcmk_delay_base", "node1:5s;node2:0;node3:1s").design();
        ElementId second = design.topology().named(ClusterNode.class, "node2").orElseThrow().id();
        assertThat(parameter(without(design, second), "all", "pcmk_delay_base")).contains("node1:5s;node3:1s");
        assertThat(parameter(Edit.rename(second, "b").apply(design), "all", "pcmk_delay_base")).contains("node1:5s;b:0;node3:1s");
    }

    @Test
    void scenariosGoWithWhatTheyPlayAndExpectNothingOfWhatIsGone() {
        Design after = without(threeNodes(), ElementId.of("node2"));
        assertThat(after.scenarios()).extracting(Scenario::name).contains("A cluster node fails")
                .doesNotContain("A node fails while another is in standby");
        assertThat(after.scenarios()).filteredOn(scenario -> scenario.name().equals("A rack loses its power")).singleElement()
                .satisfies(scenario -> assertThat(scenario.expected().fenced()).containsExactly("remote2"));
    }
}
