package org.quorate.drawing.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.quorate.Designs.id;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.drawing.services.BoxState.Condition;
import org.quorate.drawing.services.Chip.Tone;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Lane;
import org.quorate.layout.services.RowCache;
import org.quorate.layout.services.ServiceDesigns;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.layout.services.ServiceOutline;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Design;
import org.quorate.model.Foreign;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.ResourceSet;
import org.quorate.model.Score;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.playback.Snapshot;

class ServicesDiagramTest {

    private static final Design DESIGN = ServiceDesigns.showcase(8).operation("nfs-fs", "monitor", "10s").design();
    private static final Facts FACTS = Facts.of(DESIGN.topology());
    private static final ServicesDiagram DIAGRAM = DiagramLaws.whole(FACTS);

    private static BoxState state(ServicesDiagram diagram, String name) {
        return diagram.state(diagram.outline().graph().showing(id(name)).orElseThrow()).orElseThrow();
    }

    private static List<String> chips(ServicesDiagram diagram, String name) {
        return state(diagram, name).chips().stream().map(Chip::text).toList();
    }

    private static ServicesDiagram after(String failed, long millis) {
        WhatIf whatIf = WhatIf.of(FACTS, Engine.BUILT_IN);
        return DIAGRAM.at(Snapshot.of(FACTS, List.of(whatIf.next(whatIf.running(), List.of(new Event.Fail(Part.of(id(failed)))))), millis));
    }

    @Test
    void chipsTellWhereEachRuns() {
        assertThat(chips(DIAGRAM, "gfs2")).containsExactly("all 4 nodes");
        assertThat(chips(DIAGRAM, "vm-guest03")).containsExactly("2 per node");
        assertThat(chips(DIAGRAM, "web03")).containsExactly("1 per guest");
        assertThat(chips(DIAGRAM, "shop-bundle")).hasSize(2);
        assertThat(state(DIAGRAM, "drbd-nfs").chips()).extracting(Chip::text, Chip::tone)
                .containsExactly(tuple("node1", Tone.PROMOTED), tuple("node2", Tone.RUNNING));
        assertThat(chips(DIAGRAM, "nfs-vip")).containsExactly("node1");
    }

    @Test
    void aPendingGoalHasANeutralBadge() {
        Finding pending =
                new Finding("GOAL-01", Severity.INFO, "Pending", List.of(id("nfs-vip")), List.of(), List.of()).with(Trait.PENDING);
        List<Finding> shown = ServiceOutline.findings(FACTS, DIAGRAM.outline().graph(), List.of(pending)).values().iterator().next();
        Sketch sketch = new Sketch();
        BoxLook.badge(sketch, 0, 0, shown);
        assertThat(sketch.group("badge", "", Group.Layer.MARKS, new Rect(0, 0, 20, 20)).shapes()).filteredOn(Shape.Glyph.class::isInstance)
                .extracting("icon").containsExactly(Icon.UNDER_WAY);
    }

    @Test
    void theRootCauseIsMarkedAndItsButtonEnablesIt() {
        assertThat(Stream.of("reports-lv", "reports-fs", "reports-app").map(name -> state(DIAGRAM, name).condition()))
                .containsExactly(Condition.ROOT_CAUSE, Condition.DIMMED, Condition.DIMMED);
        assertThat(DIAGRAM.callouts()).singleElement().satisfies(callout -> {
            Target.Enable button = (Target.Enable) DIAGRAM.at(callout.button().centerX(), callout.button().centerY(), 1).orElseThrow();
            ServicesDiagram enabled = DiagramLaws.whole(Facts.of(button.edit().apply(DESIGN).topology()));
            assertThat(enabled.callouts()).isEmpty();
            assertThat(state(enabled, "reports-app").condition()).isEqualTo(Condition.RUNNING);
        });
    }

    @Test
    void whatIfChangesTheChipsAndMovesNoBox() {
        ServicesDiagram end = after("host1", Long.MAX_VALUE);

        assertThat(end.layout()).isSameAs(DIAGRAM.layout());
        assertThat(chips(end, "nfs-fs")).containsExactly("node1 → node2");
        assertThat(state(end, "nfs-fs").outage()).matches("[1-9]\\d* s");
        assertThat(state(end, "drbd-nfs").chips().getFirst()).extracting(Chip::node, Chip::tone).containsExactly(Optional.of("node2"),
                Tone.PROMOTED);
        assertThat(chips(after("host1", 0), "nfs-fs")).containsExactly("down on node1");
        assertThat(chips(after("host1", 0), "vm-guest03")).containsExactly("6 running", "2 down");
    }

    @Test
    void whatIfDimsTheResourcesBehindAFailedOne() {
        ServicesDiagram end = after("nfs-fs", Long.MAX_VALUE);

        assertThat(state(end, "nfs-fs").condition()).isEqualTo(Condition.ROOT_CAUSE);
        assertThat(state(end, "nfs-group").condition()).isEqualTo(Condition.DIMMED);
    }

    @Test
    void theSelectionHasItsUpstreamAndDownstream() {
        Emphasis emphasis = Emphasis.of(DIAGRAM.outline().graph(), Set.of(id("nfs-fs")));

        assertThat(emphasis.upstream()).containsExactlyInAnyOrder("nfs-fs", "drbd-nfs-clone");
        assertThat(emphasis.downstream()).containsExactlyInAnyOrder("nfs-fs", "nfs-group", "nfs-mount-clone", "backup", "shop-bundle",
                "shop-vip");
    }

    @Test
    void anEdgeIntoACollapsedLaneIsDrawn() {
        Lane shop = DIAGRAM.outline().laneOf("shop-bundle").orElseThrow();
        ServiceLayout layout =
                new ServicesDiagram(FACTS, List.of(), ServiceOptions.WHOLE.withLane(shop, true), new RowCache()).layout();
        Rect bar = layout.rows().stream().filter(ServiceLayout.Row::collapsed).findFirst().orElseThrow().bounds();

        assertThat(layout.routes()).filteredOn(route -> route.edge().to().equals("shop-bundle")).singleElement()
                .matches(route -> bar.contains(route.points().getLast().x(), route.points().getLast().y()));
    }

    @Test
    void aSingleBoxHasNoLanesOrLegend() {
        ServicesDrawing drawing =
                new ServicesDrawing(DiagramLaws.whole(Designs.cluster().nodes(2).fenceEach().resource("web").facts()), Set.of(),
                        ServicesDrawing.Use.EDITING);

        assertThat(drawing.withLegend(drawing.list(), "").groups()).singleElement().matches(group -> group.id().part().equals("web"));
    }

    @Test
    void anEditMovesNoBoxOfAnEarlierLane() {
        ServiceLayout after = DiagramLaws.whole(ServiceDesigns.showcase(8).order("reports-fs", "reports-app").facts()).layout();

        assertThat(Stream.of("gfs2-clone", "nfs-group", "pg-dump")).allMatch(key -> after.box(key).equals(DIAGRAM.layout().box(key)));
    }

    @Test
    void everyDependencyOfARandomDesignCanBeFollowedAndIsDrawnTheSameTwice() {
        DiagramLaws.holdFor(DIAGRAM);
        for (int seed = 0; seed < 40; seed++) {
            Designs designs = random(new Random(seed));
            ServicesDiagram diagram = DiagramLaws.whole(designs.facts());
            DiagramLaws.holdFor(diagram);
            assertThat(DiagramLaws.whole(designs.facts()).layout()).as("seed %d", seed).isEqualTo(diagram.layout());
        }
    }

    private static Designs random(Random random) {
        Designs designs = Designs.cluster().nodes(2).fenceEach();
        int count = 3 + random.nextInt(14);
        IntStream.range(0, count).forEach(i -> designs.resource("r" + i, "systemd:unit" + random.nextInt(3)));
        Supplier<String> any = () -> "r" + random.nextInt(count);
        Supplier<ResourceSet> set =
                () -> ResourceSet.of(Stream.generate(any).limit(3).distinct().toList(), Map.of("sequential", "" + random.nextBoolean()));
        for (int i = random.nextInt(2 * count); i > 0; i--) {
            String name = "c" + i;
            switch (random.nextInt(12)) {
                case 0 -> ServiceDesigns.tag(designs, name, set.get().resources());
                case 1 -> designs.with(new OrderSetConstraint(id(name), name, Optional.empty(), Optional.empty(),
                        List.of(set.get(), set.get()), Foreign.NONE));
                case 2 -> designs.with(
                        new ColocationSetConstraint(id(name), name, Optional.of(Score.of(random.nextInt(3) * 100 - 100)), Optional.empty(),
                                List.of(set.get(), set.get()), Foreign.NONE));
                case 3, 4, 5 -> designs.colocation(any.get(), any.get(), random.nextBoolean() ? "INFINITY" : "-50");
                default -> designs.order(any.get(), any.get());
            }
        }
        return designs;
    }

    @Test
    void runningInstancesAreNotCountedAsFailures() {
        Chip down = Chip.of("node1 down", Tone.FAILED);
        Chip up = new Chip("node2", "node2", Tone.RUNNING, Optional.of("node2"));
        assertThat(BoxLook.others(down, List.of(up, up))).extracting(Chip::brief, Chip::tone).containsExactly("2 up", Tone.RUNNING);
        assertThat(BoxLook.others(down, List.of(down)).text()).isEqualTo("+1");
    }

    @Test
    void anUnreachableServiceIsDown() {
        Snapshot step = CabledDesigns.after(CabledDesigns.design("client-switch"), "sw-public");
        ServicesDiagram diagram = DiagramLaws.whole(step.facts()).at(step);

        assertThat(chips(diagram, step.facts().resources().find("shop").orElseThrow().id().value())).containsExactly("unavailable on n1");
    }
}
