package org.quorate.compose.table;

import java.util.List;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingTarget;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// A table whose rows are objects of a design. An edit keeps the order of the rows and appends new ones.
public interface DesignTable extends Table<DesignTable> {

    /// The design with all edits of this table; the same instance if they changed nothing.
    Design design();

    /// The name of one row, such as `host`. The plural adds an s.
    String noun();

    /// The object that a row selects, followed by the others that it shows, such as the node and the fence device of a host.
    List<ElementId> objects(int row);

    /// Whether the objects run and can fail, so that what-if adds its columns.
    default boolean hasStates() {
        return true;
    }

    /// Whether a cell shows the value that a finding concerns. One of the finding's subjects is among the objects of the row.
    default boolean shows(Position at, Finding finding) {
        return finding.target().match(columns().get(at.column()).id(), cell(at).text()) != FindingTarget.Match.NONE;
    }
}
