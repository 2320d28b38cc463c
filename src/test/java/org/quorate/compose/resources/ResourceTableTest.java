package org.quorate.compose.resources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.compose.table.CellRange;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.Table;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.TableEdit;
import org.quorate.designfile.DesignText;
import org.quorate.model.AgentName;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;

class ResourceTableTest {

    private final DesignTable table = new ResourceTable(Designs.cluster().nodes(2).resource("a").resource("b").group("g", "a", "b")
            .clone("c", "g").resource("db").param("db", "password", "hunter2").param("db", "options", "ro \"x\"").order("c", "db")
            .design());

    private Position at(int row, String column) {
        return new Position(row, table.columns().stream().map(Table.Column::id).toList().indexOf(column));
    }

    private static Primitive db(TableEdit<DesignTable> edit) {
        return edit.table().design().topology().named(Primitive.class, "db").orElseThrow();
    }

    @Test
    void aResourceThatSharesAChangedSetKeepsItsValues() {
        Design shared = DesignText.draft("""
                quorate: 9
                cluster:
                  resources:
                    - {primitive: owner, agent: 'ocf:heartbeat:IPaddr2', parameters: [{id: shared, values: {nic: bond1}}]}
                    - {primitive: user, agent: 'ocf:heartbeat:IPaddr2', parameters: [{sameAs: shared}]}
                """).rest().orElseThrow().design();

        Design after = TableEdit.enter(new ResourceTable(shared), at(0, "parameters"), "nic=eth9").table().design();

        assertThat(new Resolution(after.topology()).topology().all(Primitive.class).flatMap(each -> each.parameter("nic").stream()))
                .containsExactly("eth9", "bond1");
    }

    @Test
    void resourcesAreIndentedUnderTheirParents() {
        assertThat(IntStream.range(0, table.rowCount()).mapToObj(row -> table.cell(at(row, "name")).text() + table.depth(row)))
                .containsExactly("c0", "g1", "a2", "b2", "db0");
        assertThat(table.cell(at(1, "agent")).editable()).isFalse();
    }

    @Test
    void pastingACopyChangesNothingAndSecretsStayHidden() {
        CellRange all = new CellRange(at(0, "name"), new Position(4, table.columns().size() - 1));
        String copy = TableEdit.copy(table, all);

        assertThat(copy).doesNotContain("hunter2");
        assertThat(TableEdit.paste(table, all, copy).table().design()).isSameAs(table.design());
        Primitive edited = db(TableEdit.enter(table, at(4, "parameters"), "port=1"));
        assertThat(edited.parameter("password")).contains("hunter2");
        assertThat(edited.parameter("options")).isEmpty();
    }

    @Test
    void eachColumnWritesItsAttribute() {
        assertThat(db(TableEdit.enter(table, at(4, "agent"), "pgsql")).agent()).isEqualTo(AgentName.ocf("heartbeat", "pgsql"));
        assertThat(db(TableEdit.enter(table, at(4, "meta"), "priority=5")).meta("priority")).contains("5");
        assertThat(db(TableEdit.enter(table, at(4, "target-role"), "stopped")).meta("target-role")).contains("Stopped");
        assertThat(NvSet.text(db(TableEdit.enter(table, at(4, "utilization-cpu"), "4")).utilization(), "cpu")).contains("4");
        assertThat(TableEdit.enter(table, at(4, "name"), "sql").table().design().topology().all(Constraint.class))
                .flatExtracting(Constraint::resources).containsExactly("c", "sql");
    }

    @ParameterizedTest
    @CsvSource({"name,a", "name,1 x", "type,Group", "agent,ocf:x", "parameters,x", "parameters,x=1 x=2", "parameters,password=new",
            "target-role,up", "resource-stickiness,high", "utilization-cpu,-1"})
    void anInvalidValueIsRejected(String column, String text) {
        TableEdit<DesignTable> edit = TableEdit.enter(table, at(4, column), text);

        assertThat(edit.rejected()).extracting(TableEdit.Rejection::at).containsExactly(at(4, column));
        assertThat(edit.table().design()).isSameAs(table.design());
    }
}
