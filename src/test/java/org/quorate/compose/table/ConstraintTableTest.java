package org.quorate.compose.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.compose.table.Table.Position;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;

class ConstraintTableTest {

    private final DesignTable table =
            new ConstraintTable(Designs.cluster().nodes(2).resource("a").resource("b").location("a", "node1", "50")
                    .colocation("b", "a", "INFINITY")
                    .with(new LocationConstraint(ElementId.of("all"), "all", new LocationConstraint.Pattern("^vm-"),
                            Optional.empty(), new LocationConstraint.OnNode("node2", new Score("7")), Optional.empty(), Foreign.NONE))
                    .design(), Constraint::name);

    @Test
    void eachConstraintShowsItsResourcesAndScore() {
        assertThat(TabSeparated.read(TableEdit.copy(table, new CellRange(new Position(0, 2), new Position(2, 3)))))
                .containsExactly(List.of("a", "50"), List.of("b, a", "INFINITY"), List.of("/^vm-/", "7"));
    }

    @Test
    void aPasteNeitherEditsNorAddsRows() {
        TableEdit<DesignTable> edit = TableEdit.paste(table, CellRange.of(new Position(2, 0)), "x\ny");

        assertThat(edit.rejected()).hasSize(2);
        assertThat(edit.table().design()).isSameAs(table.design());
    }
}
