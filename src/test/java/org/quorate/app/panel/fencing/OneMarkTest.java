package org.quorate.app.panel.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.app.TestWindow;
import org.quorate.app.widget.finding.Mark;
import org.quorate.compose.fencing.Coverage;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.FencingTable;
import org.quorate.compose.table.Table;
import org.quorate.drawing.state.LevelMark;
import org.quorate.drawing.state.Shield;
import org.quorate.model.Design;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.NodeFenceability;

/// A fencing level has the same mark wherever it is shown.
class OneMarkTest {

    @ParameterizedTest
    @EnumSource(Assurance.class)
    void controlsAndDrawingsUseTheSameIcon(Assurance kind) {
        assertThat(Mark.of(kind).code()).endsWith("-" + LevelMark.of(kind).icon.glyph());
    }

    @Test
    void theWatchdogOfARemoteNodeIsOpenInTheMatrixTheDrawingsAndTheDialog() throws Exception {
        Design design = TestWindow.threeNodes();
        Facts facts = Facts.of(design.topology());
        FencingMatrix.ByDevice row = (FencingMatrix.ByDevice) NodeFenceability.matrix(facts).row("remote1").orElseThrow();
        assertThat(row.ways()).extracting(way -> Mark.of(way.verdict().kind())).containsExactly(Mark.DONE, Mark.DONE, Mark.OPEN);
        assertThat(Shield.of(row.node(), facts).levels()).extracting(Shield.Level::mark).containsExactly(Shield.Mark.PLAIN,
                Shield.Mark.PLAIN,
                Shield.Mark.OPEN);

        FencingSetup setup = FencingSetup.of(design, facts);
        FencingTable table = FencingTable.of(setup).with(Coverage.of(setup.result(), facts));
        int rack = table.columns().size() - 1;
        Table.Position remote = new Table.Position(setup.nodes().indexOf(row.node()), rack);
        assertThat(List.of(table.cell(remote).text(), table.cell(remote).state())).containsExactly("Level 3", Table.State.OPEN);
        assertThat(table.note(remote).orElseThrow()).contains(row.ways().getLast().verdict().text());
        assertThat(table.cell(new Table.Position(0, rack)).state()).as("a cluster node").isEqualTo(Table.State.GOOD);
    }
}
