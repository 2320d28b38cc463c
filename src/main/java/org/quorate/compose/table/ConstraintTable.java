package org.quorate.compose.table;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.compose.table.TableEdit.Rejection;
import org.quorate.finding.Finding;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.OrderSetConstraint;
import org.quorate.model.Score;
import org.quorate.model.TicketConstraint;

/// Lists the constraints of a design, read-only.
public final class ConstraintTable implements DesignTable {

    private static final List<Column> COLUMNS = List.of(Column.text("name", "Name", 280), Column.text("type", "Type", 110),
            Column.text("resources", "Resources", 220), Column.text("score", "Score or kind", 110),
            Column.text("description", "Description", 420));

    private final Design design;
    private final List<Constraint> rows;
    private final Function<Constraint, String> description;

    /// @param description summarises a constraint in one line
    public ConstraintTable(Design design, Function<Constraint, String> description) {
        this.design = design;
        this.description = description;
        rows = design.topology().all(Constraint.class).toList();
    }

    @Override
    public Design design() {
        return design;
    }

    @Override
    public String noun() {
        return "constraint";
    }

    @Override
    public List<ElementId> objects(int row) {
        return List.of(rows.get(row).id());
    }

    @Override
    public boolean hasStates() {
        return false;
    }

    /// The name stands for the whole constraint.
    @Override
    public boolean shows(Position at, Finding finding) {
        return at.column() == 0;
    }

    @Override
    public List<Column> columns() {
        return COLUMNS;
    }

    @Override
    public int rowCount() {
        return rows.size();
    }

    @Override
    public Cell cell(Position at) {
        Constraint constraint = rows.get(at.row());
        return Cell.readOnly(switch (COLUMNS.get(at.column()).id()) {
            case "name" -> constraint.name();
            case "type" -> type(constraint);
            case "resources" -> resources(constraint);
            case "score" -> strength(constraint).orElse("");
            default -> description.apply(constraint);
        }, State.PLAIN);
    }

    private static String resources(Constraint constraint) {
        return constraint instanceof LocationConstraint location && location.subject() instanceof LocationConstraint.Pattern(String regex)
                ? "/" + regex + "/" : String.join(", ", constraint.resources());
    }

    private static String type(Constraint constraint) {
        return switch (constraint) {
            case LocationConstraint _ -> "Location";
            case ColocationConstraint _, ColocationSetConstraint _ -> "Colocation";
            case OrderConstraint _, OrderSetConstraint _ -> "Ordering";
            case TicketConstraint _ -> "Ticket";
        };
    }

    /// Only what the constraint specifies.
    private static Optional<String> strength(Constraint constraint) {
        return switch (constraint) {
            case LocationConstraint location ->
                    Optional.of(location.place() instanceof LocationConstraint.OnNode(_, Score score) ? score.text() : "By rule");
            case ColocationConstraint colocation -> colocation.score().map(Score::text);
            case ColocationSetConstraint colocation -> colocation.score().map(Score::text);
            case OrderConstraint order -> order.kind();
            case OrderSetConstraint order -> order.kind();
            case TicketConstraint _ -> Optional.empty();
        };
    }

    @Override
    public TableEdit<DesignTable> with(List<Value> values) {
        return new TableEdit<>(this, values.stream().filter(value -> !value.text().equals(cell(value.at()).text()))
                .map(value -> Rejection.of(value, "Edit constraints in the inspector.")).toList());
    }
}
