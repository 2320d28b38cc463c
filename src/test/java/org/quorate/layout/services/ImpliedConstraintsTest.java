package org.quorate.layout.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.Designs.id;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.drawing.services.ServicesDrawing;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;

class ImpliedConstraintsTest {

    private static Designs resources(String... names) {
        Designs designs = Designs.cluster().nodes(2).property("stonith-enabled", "false");
        List.of(names).forEach(name -> designs.resource(name, "systemd:" + name));
        return designs;
    }

    private static Designs abc() {
        return resources("a", "b", "c");
    }

    private static OrderConstraint order(String first, String then) {
        return new OrderConstraint(id(first + then), first + then, first, Optional.empty(), then, Optional.empty(), Optional.empty(),
                Optional.empty(), Foreign.NONE);
    }

    private static ColocationConstraint with(String dependent, String primary) {
        String name = dependent + "-with-" + primary;
        return new ColocationConstraint(id(name), name, dependent, Optional.empty(), primary, Optional.empty(), Optional.of(Score.INFINITY),
                Optional.empty(), Optional.empty(), Foreign.NONE);
    }

    private static ServicesDiagram diagram(Designs designs, Finding... findings) {
        return new ServicesDiagram(Facts.of(designs.design().topology()), List.of(findings), ServiceOptions.WHOLE, new RowCache());
    }

    private static List<String> omitted(Designs designs, Finding... findings) {
        return diagram(designs, findings).outline().graph().omitted().stream().map(edge -> edge.from() + edge.to()).toList();
    }

    private static Designs ordered(OrderConstraint firstLink) {
        return abc().with(firstLink).with(order("b", "c")).with(order("a", "c"));
    }

    private static Designs colocated(ColocationConstraint firstLink) {
        return abc().with(firstLink).with(with("c", "b")).with(with("c", "a"));
    }

    @Test
    void onlyAMandatoryChainOfStartsImpliesAnOrder() {
        OrderConstraint link = order("a", "b");

        assertThat(omitted(ordered(link))).containsExactly("ac");
        assertThat(omitted(ordered(link.withActions("promote", "start")))).containsExactly("ac");
        assertThat(omitted(ordered(link.withKind(Optional.of("Optional"))))).isEmpty();
        assertThat(omitted(ordered(link.withSymmetrical(Optional.of("false"))))).isEmpty();
        assertThat(omitted(ordered(link.withActions("stop", "stop")))).isEmpty();
        assertThat(omitted(ordered(link.withActions("start", "promote")))).isEmpty();
        assertThat(omitted(abc().with(link).with(order("b", "c")).with(order("a", "c").withActions("promote", "start")))).isEmpty();
    }

    @Test
    void onlyAMandatoryChainInTheRightRolesImpliesAColocation() {
        ColocationConstraint link = with("b", "a");

        assertThat(omitted(colocated(link))).containsExactly("ac");
        assertThat(omitted(colocated(link.withScore(Optional.of(Score.of(500)))))).isEmpty();
        assertThat(omitted(colocated(link.withScore(Optional.of(Score.MINUS_INFINITY))))).isEmpty();
        assertThat(omitted(colocated(link.withDependentRole(Optional.of("Promoted"))))).isEmpty();
    }

    @Test
    void anArrowStaysUnlessAllItsConstraintsAreImplied() {
        assertThat(omitted(ordered(order("a", "b")).with(with("c", "a")))).isEmpty();
    }

    @Test
    void aLoopIsDrawnWhole() {
        assertThat(omitted(ordered(order("a", "b")).with(order("c", "a")))).isEmpty();
    }

    @Test
    void aSequentialSetImpliesAnOrderAndStays() {
        for (boolean isSequential : List.of(true, false)) {
            ResourceSet set = ResourceSet.of(List.of("a", "b", "c"), Map.of("sequential", String.valueOf(isSequential)));
            Designs designs = abc().with(order("a", "c"))
                    .with(new OrderSetConstraint(id("set"), "set", Optional.empty(), Optional.empty(), List.of(set), Foreign.NONE));

            assertThat(omitted(designs)).isEqualTo(isSequential ? List.of("ac") : List.of());
        }
    }

    @Test
    void aConstraintWithAFindingIsDrawn() {
        Finding finding = new Finding("RES-01", Severity.WARNING, "A problem", List.of(id("ac")), List.of(), List.of());

        assertThat(omitted(ordered(order("a", "b")), finding)).isEmpty();
    }

    @Test
    void theLegendCountsWhatIsOmittedAndTheSelectionDrawsIt() {
        ServicesDiagram diagram = diagram(ordered(order("a", "b")));

        assertThat(drawing(diagram, Set.of()).list().groups()).extracting(Group::name).doesNotContain("c starts after a");
        assertThat(drawing(diagram, Set.of(id("ac"))).list().groups()).extracting(Group::name).contains("c starts after a");
        assertThat(diagram.boundsOf(List.of(id("ac")))).isPresent();
        assertThat(drawing(diagram, Set.of()).legend(900).orElseThrow().shapes()).filteredOn(Shape.Text.class::isInstance)
                .extracting("text").containsOnlyOnce("Not drawn: 1 constraint that other arrows imply");
    }

    private static ServicesDrawing drawing(ServicesDiagram diagram, Set<ElementId> selection) {
        return new ServicesDrawing(diagram, selection, ServicesDrawing.Use.EDITING);
    }

    @Test
    void everyDependencyCanStillBeFollowed() {
        Random random = new Random(99);
        String[] names = {"a", "b", "c", "d", "e", "f", "g"};
        int omitted = 0;
        for (int round = 0; round < 20; round++) {
            Designs designs = resources(names);
            for (int from = 0; from < names.length; from++) {
                for (int to = 0; to < names.length; to++) {
                    if (from != to && random.nextInt(from < to ? 2 : 25) == 0) {
                        designs.with(order(names[from], names[to]));
                    }
                }
            }
            Facts facts = Facts.of(designs.design().topology());
            ServiceGraph whole = ServiceGraph.of(facts, false);
            ServiceGraph reduced = whole.omitting(ImpliedConstraints.in(whole, facts));
            omitted += reduced.omitted().size();
            for (String name : names) {
                assertThat(reduced.downstream(Set.of(name))).isEqualTo(whole.downstream(Set.of(name)));
            }
        }
        assertThat(omitted).isPositive();
    }
}
