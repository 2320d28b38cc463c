package org.quorate.app.view.table;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.app.action.Command;
import org.quorate.app.view.table.GridTab.Part;
import org.quorate.app.widget.words.Summary;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.compose.resources.ResourceTable;
import org.quorate.compose.table.ConstraintTable;
import org.quorate.compose.table.DesignTable;
import org.quorate.model.Design;

/// Lists the tabs of the Table view. Split shows the last one in the lower half.
public final class TableTabs {

    private TableTabs() {
    }

    public static List<TableTab> of(TableContext context) {
        GridTab machines = new GridTab("machines", "Hosts and VMs", context,
                List.of(new Part("hosts", "Hosts", MachineTable::hosts), new Part("vms", "VMs", MachineTable::vms)))
                .withButton(Command.FILL_DOWN);
        return List.of(machines.withExport(),
                single("resources", "Resources", context, (design, _) -> new ResourceTable(design)).withButton(Command.FILL_DOWN)
                        .withExport(),
                single("constraints", "Constraints", context, new Constraints()).withExport(),
                new CapacityTab(context));
    }

    private static GridTab single(String id, String title, TableContext context, TableSource source) {
        return new GridTab(id, title, context, List.of(new Part(id, title, source)));
    }

    private static final class Constraints implements TableSource {

        @Override
        public DesignTable read(Design design, Facts facts) {
            return new ConstraintTable(design, Summary::of);
        }

        @Override
        public boolean opensInspector() {
            return true;
        }
    }
}
