package org.quorate.drawing.goals;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.whatif.Workloads;

class GoalTableTest {

    @Test
    void possibleDataLossIsMarkedAndOldCellsFillTheMissingKinds() {
        Design design = Workloads.load("postgresql-paf");
        Facts facts = Facts.of(design.topology());
        GoalTable host = GoalTable.of(GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, List.of(FailureKind.HOST)), facts);
        GoalTable rack = GoalTable.of(GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, List.of(FailureKind.RACK)), facts);
        int column = host.kinds().indexOf(FailureKind.HOST);

        assertThat(IntStream.range(0, host.quorumLine()).mapToObj(line -> host.spoken(line, column)))
                .anyMatch(text -> text.contains(GoalTable.DATA_LOSS));
        assertThat(rack.spoken(0, column)).endsWith("computing");
        assertThat(rack.completedFrom(host).spoken(0, column)).isEqualTo(host.spoken(0, column));
    }

    @Test
    void theQuorumRowStatesThatItLeavesOutMaintenance() throws Exception {
        String yaml = Files.readString(Path.of("src/test/resources/conditions/file-server.yaml"));
        Design design = DesignText.parse("design.yaml", yaml.replace("within: 180", "duringMaintenance: true")).design();
        Facts facts = Facts.of(design.topology());
        List<FailureKind> kinds = List.of(FailureKind.HOST, FailureKind.RACK);
        GoalTable table = GoalTable.of(GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, kinds), facts);

        assertThat(kinds).map(kind -> table.spoken(table.quorumLine(), table.kinds().indexOf(kind)))
                .containsExactly("Quorum, Any host: Kept, if all nodes run", "Quorum, Rack: Kept");
    }

    @Test
    void fencingByADeviceWithUnknownTargetsIsAssumed() {
        Design design = Designs.cluster().hosts(3).fence("shooter", "fence_xvm").resource("web").design();
        Facts facts = Facts.of(design.topology());
        GoalTable table = GoalTable.of(GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, List.of(FailureKind.HOST)), facts);

        assertThat(table.spoken(table.quorumLine() + 1, table.kinds().indexOf(FailureKind.HOST))).startsWith("Fencing, Any host: Assumed");
    }

    @Test
    void columnsWithoutAnyAnswerBecomeOneLine() {
        Design design = Designs.cluster().hosts(3).fenceEach().resource("web").resource("off").meta("off", "target-role", "Stopped")
                .design();
        Facts facts = Facts.of(design.topology());
        GoalTable all = GoalTable.of(GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, FailureKind.SINGLE), facts);
        GoalTable begun = GoalTable.of(GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, List.of(FailureKind.HOST)), facts);

        assertThat(all.answered().kinds()).contains(FailureKind.HOST).doesNotContain(FailureKind.RACK, FailureKind.POWER);
        assertThat(all.answered().omission()).contains("rack failures (no racks)");
        assertThat(begun.completedFrom(all).answered().kinds()).isEqualTo(all.answered().kinds());
    }

    @Test
    void withoutGoalsTheServicesThatOneFailureStopsAreMarked() {
        Design design = Designs.cluster().hosts(3).fenceEach().resource("free").resource("pinned").confine("pinned", "node1")
                .resource("off").meta("off", "target-role", "Stopped").design();
        Facts facts = Facts.of(design.topology());
        GoalOverview overview = GoalOverview.of(GoalSearch.of(facts).matrix(design, LocalDate.EPOCH, List.of(FailureKind.HOST)), facts);

        assertThat(overview.table().lines()).filteredOn(line -> line.boxes().stream().anyMatch(GoalTable.Box::isStopped))
                .map(line -> line.heading().value()).containsExactly("pinned");
        assertThat(overview.causes()).contains("One failure can stop 1 service without a goal: pinned.");
    }
}
