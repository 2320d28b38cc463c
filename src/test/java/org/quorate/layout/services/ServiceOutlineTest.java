package org.quorate.layout.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.quorate.Designs.id;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.services.Edge.Kind;
import org.quorate.layout.services.ServiceOptions.Show;
import org.quorate.model.Foreign;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.ResourceSet;
import org.quorate.simulate.Placement;

class ServiceOutlineTest {

    private static Designs resources(String... names) {
        Designs designs = Designs.cluster().nodes(2).fenceEach();
        Stream.of(names).forEach(name -> designs.resource(name, "systemd:" + name));
        return designs;
    }

    private static ServiceOutline outline(Designs designs, ServiceOptions options, Finding... findings) {
        Facts facts = designs.facts();
        return ServiceOutline.of(facts, Placement.estimate(facts), List.of(findings), options);
    }

    private static ServiceOutline outline(Designs designs) {
        return outline(designs, ServiceOptions.INITIAL);
    }

    private static Map<String, Integer> columns(ServiceOutline outline) {
        return outline.graph().boxes().stream().collect(Collectors.toMap(Vertex::name, box -> outline.layer(box.key()) / 2));
    }

    private static Finding warning(String subject) {
        return new Finding("RES-24", Severity.WARNING, "", List.of(id(subject)), List.of(), List.of());
    }

    private static Designs stacks(int count) {
        Designs designs = resources("base");
        for (int i = 1; i <= count; i++) {
            designs.resource("fs" + i, "ocf:heartbeat:Filesystem").resource("db" + i, "ocf:heartbeat:mysql");
            ServiceDesigns.chain(designs, "base", "fs" + i, "db" + i);
        }
        return designs;
    }

    @Test
    void columnsFollowTheLongestChain() {
        Designs designs = resources("a", "b", "c", "late", "follower").order("a", "b").order("b", "c").order("a", "c").order("late", "c")
                .colocation("follower", "b", "INFINITY");

        assertThat(columns(outline(designs))).isEqualTo(Map.of("a", 0, "b", 1, "c", 2, "late", 1, "follower", 2));
    }

    @Test
    void orderAndColocationShareAnEdgeOnlyInOneDirection() {
        Designs designs =
                resources("a", "b", "c").order("a", "b").colocation("b", "a", "100").order("b", "c").colocation("b", "c", "INFINITY");

        assertThat(outline(designs).graph().edges())
                .extracting(Edge::from, Edge::to, Edge::kinds, Edge::labels, edge -> edge.constraints().size())
                .containsExactly(tuple("a", "b", Set.of(Kind.ORDER, Kind.COLOCATION), List.of("score 100"), 2),
                        tuple("b", "c", Set.of(Kind.ORDER), List.of(), 1), tuple("c", "b", Set.of(Kind.COLOCATION), List.of(), 1));
    }

    @Test
    void aResourceSetIsOneJunction() {
        Map<String, String> parallel = Map.of("sequential", "false");
        ServiceOutline outline = outline(
                resources("a", "b", "c", "d", "e", "f").with(new OrderSetConstraint(id("set"), "set", Optional.empty(), Optional.empty(),
                        List.of(ResourceSet.of(List.of("a", "b", "c"), parallel), ResourceSet.of(List.of("d", "e", "f"), parallel)),
                        Foreign.NONE)));

        assertThat(outline.graph().vertices()).filteredOn(Vertex::isJunction).singleElement().extracting(Vertex::ids)
                .isEqualTo(List.of(id("set")));
        assertThat(outline.graph().edges()).hasSize(6);
        assertThat(columns(outline)).containsEntry("a", 0).containsEntry("f", 1);
    }

    @Test
    void oneBackwardEdgeClosesALoop() {
        ServiceOutline outline = outline(resources("a", "b", "c").order("a", "b").order("b", "c").order("c", "a"));

        assertThat(outline.graph().edges()).filteredOn(edge -> edge.is(Kind.LOOP)).singleElement()
                .matches(edge -> outline.layer(edge.from()) > outline.layer(edge.to()));
    }

    @Test
    void lanesAreTagsThenConnectedResources() {
        Designs designs = ServiceDesigns.tag(resources("alone", "a", "b", "c", "d").order("a", "b").order("b", "c").order("c", "d"), "shop",
                List.of("c", "d"));

        assertThat(outline(designs).lanes()).extracting(Lane::ids)
                .containsExactly(List.of(id("c"), id("d")), List.of(id("a"), id("b")), List.of(id("alone")));
    }

    @Test
    void theFilterChoosesTheBoxes() {
        Designs designs = resources("a", "b", "c", "d").remote("far").order("a", "b").order("b", "c").order("a", "d");
        Function<Show, Set<String>> shown =
                show -> columns(outline(designs, ServiceOptions.INITIAL.showing(show, Set.of(id("b"))), warning("d"))).keySet();

        assertThat(shown.apply(Show.ALL)).containsExactlyInAnyOrder("a", "b", "c", "d");
        assertThat(shown.apply(Show.INFRASTRUCTURE)).contains("far", "fence-node1");
        assertThat(shown.apply(Show.RELATED)).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(shown.apply(Show.FINDINGS)).containsExactly("d");
    }

    @Test
    void threeIdenticalStacksFold() {
        assertThat(outline(stacks(2)).folds()).isEmpty();
        assertThat(columns(outline(stacks(3)))).isEqualTo(Map.of("base", 0, "fs1…3", 1, "db1…3", 2));
        assertThat(outline(stacks(3)).graph().edges()).allMatch(edge -> edge.constraints().size() == 6);
    }

    @Test
    void aStackThatDiffersLeavesTheFold() {
        List<ServiceOutline> outlines = List.of(outline(stacks(4), ServiceOptions.INITIAL, warning("db4")),
                outline(stacks(4).operation("db4", "monitor", "7s")), outline(stacks(4).order("base", "db4")),
                outline(stacks(4).meta("db4", "target-role", "Stopped")));

        assertThat(outlines).allSatisfy(outline -> assertThat(columns(outline)).containsOnlyKeys("base", "fs1…3", "db1…3", "fs4", "db4"));
    }

    @Test
    void aFoldIsNamedAsARangeOnlyIfItHasEveryNumber() {
        Designs unsorted = resources("base");
        Stream.of("vm9", "vm11", "vm10").forEach(name -> unsorted.resource(name).order("base", name));
        assertThat(columns(outline(unsorted))).containsOnlyKeys("base", "vm9…11");
        assertThat(columns(outline(stacks(4).meta("db2", "target-role", "Stopped")))).containsKeys("db1 and 2 more", "db2");
    }

    @Test
    void aSearchExpandsTheFoldOfItsMatch() {
        ServiceOutline folded = outline(stacks(3));

        assertThat(columns(outline(stacks(3), folded.revealing(List.of(id("db2")))))).containsKey("db2");
        assertThat(folded.revealing(List.of(id("db1"), id("db2"), id("db3")))).isEqualTo(folded.options());
    }

    @Test
    void lanesStartCollapsedAboveSixtyBoxes() {
        Function<Integer, ServiceOutline> sized =
                count -> outline(resources(IntStream.range(0, count).mapToObj(i -> "r" + i).toArray(String[]::new)));
        ServiceOutline small = sized.apply(60);
        ServiceOutline large = sized.apply(61);

        assertThat(small.options().isCollapsed(small.lanes().getFirst())).isFalse();
        assertThat(large.options().isCollapsed(large.lanes().getFirst())).isTrue();
        assertThat(large.revealing(List.of(id("r7"))).isCollapsed(large.lanes().getFirst())).isFalse();
    }
}
