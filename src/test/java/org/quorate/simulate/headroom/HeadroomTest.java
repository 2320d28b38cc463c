package org.quorate.simulate.headroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.ServiceGoal;
import org.quorate.simulate.headroom.Headroom.Row;

class HeadroomTest {

    private static Designs nodes(int count) {
        Designs designs = Designs.cluster().nodes(count).fenceEach().property("placement-strategy", "balanced")
                .resourceDefault("resource-stickiness", "100");
        IntStream.rangeClosed(1, count).forEach(i -> designs.capacity("node" + i, "memory", "32").capacity("node" + i, "cpu", "8"));
        return designs;
    }

    private static Designs withGuest(Designs designs, String name, int memory) {
        return designs.guest(name, "in-" + name).demand(name, "memory", Integer.toString(memory)).demand(name, "cpu", "1");
    }

    private static Headroom of(Designs designs, int memory, int cpus) {
        return Headroom.of(designs.design(), designs.facts(), new GuestSize(memory, cpus));
    }

    @Test
    void freeMemoryOnDifferentNodesDoesNotAddUp() {
        assertThat(of(withGuest(nodes(3), "a", 20), 20, 1).rows()).extracting(Row::room).containsExactly(2L, 1L);
    }

    @Test
    void smallGuestsMustLeaveAPlaceForALargeOne() {
        assertThat(of(withGuest(nodes(3), "a", 24), 8, 1).rows()).extracting(Row::room).containsExactly(9L, 3L);
    }

    @Test
    void cpusCanBeTheLimit() {
        Headroom headroom = of(withGuest(nodes(3), "a", 8), 1, 4);
        assertThat(headroom.limit()).isEqualTo("cpu");
        assertThat(headroom.rows().getFirst().room()).isEqualTo(5);
    }

    @Test
    void bansStandbyAndSharedClonesExcludeNodes() {
        Designs designs = withGuest(nodes(5), "a", 8).location("a", "node1", "-INFINITY").attribute("node2", "standby", "on")
                .resource("fs").clone("fs-clone", "fs").location("fs-clone", "node3", "-INFINITY").colocation("a", "fs-clone", "INFINITY");
        assertThat(of(designs, 8, 1).rows()).extracting(Row::room).containsExactly(7L, 3L);
    }

    @Test
    void unknownSizesAreNotZero() {
        Headroom headroom = of(withGuest(nodes(3), "a", 8).guest("b", "in-b"), 8, 1);
        assertThat(headroom.unsizedGuests()).containsExactly("b");
        assertThat(headroom.rows()).extracting(Row::accuracy).containsOnly(Headroom.Accuracy.AT_MOST);
        Headroom unknown = of(withGuest(nodes(3), "a", 8).node("node4"), 8, 1);
        assertThat(unknown.unsizedNodes()).containsExactly("node4");
        assertThat(unknown.rows()).isEmpty();
        assertThat(of(Designs.cluster(), 8, 1).rows()).isEmpty();
    }

    @Test
    void aShortageOrLostQuorumLeavesNoRoom() {
        List<Row> rows = of(withGuest(withGuest(withGuest(nodes(3), "a", 20), "b", 20), "c", 20).survive(2), 8, 1).rows();
        assertThat(rows).extracting(Row::room).containsExactly(3L, 0L, 0L);
        assertThat(rows.get(1).stopped()).hasSize(1);
        assertThat(rows.getLast().obstacle()).contains(Headroom.Obstacle.QUORUM);
        assertThat(rows).extracting(Row::goal).containsExactly(false, false, true);
    }

    @Test
    void theDefaultStrategyGetsAWarning() {
        Designs designs = withGuest(nodes(3), "a", 8);
        assertThat(new HeadroomText(of(designs, 8, 1)).warning()).isEmpty();
        Headroom ignored = of(designs.property("placement-strategy", "default"), 8, 1);
        assertThat(new HeadroomText(ignored).warning()).isPresent();
        assertThat(ignored.rows()).extracting(Row::room).containsExactly(11L, 7L);
    }

    @Test
    void tooManyGuestsOrCombinationsAreMarked() {
        assertThat(of(withGuest(nodes(11), "a", 8).survive(3), 8, 1).rows().getLast().accuracy()).isEqualTo(Headroom.Accuracy.AT_MOST);
        assertThat(of(nodes(11).opaque("a").demand("a", "memory", "8"), 1, 1).rows().getFirst().accuracy())
                .isEqualTo(Headroom.Accuracy.ABOUT);
    }

    @Test
    void goalsMarkTheirRows() {
        Designs designs = withGuest(Designs.cluster().hosts(3).fenceEach().rack("rack").place("host1", "rack"), "a", 8).resource("web");
        for (String node : List.of("node1", "node2", "node3")) {
            designs = designs.capacity(node, "memory", "32").capacity(node, "cpu", "8");
        }
        for (FailureKind kind : List.of(FailureKind.HOST, FailureKind.RACK)) {
            Design design = designs.design().withGoals(List.of(new ServiceGoal(List.of(), List.of(kind), Optional.empty())));
            assertThat(Headroom.of(design, designs.facts(), new GuestSize(8, 1)).rows()).filteredOn(Row::goal).map(row -> row.loss().kind())
                    .containsExactly(kind == FailureKind.HOST ? Loss.Kind.NODE : Loss.Kind.RACK);
        }
    }
}
