package org.quorate.app.view.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.TextArea;
import org.jspecify.annotations.Nullable;
import org.quorate.app.action.Command;
import org.quorate.app.view.table.MessageLine.Kind;
import org.quorate.app.view.table.MessageLine.Message;
import org.quorate.compose.table.EditReport;
import org.quorate.compose.table.Table.Position;
import org.quorate.compose.table.Table.State;
import org.quorate.compose.table.VisibleTable;
import org.quorate.text.Count;

/// Chooses the messages below a table.
final class SheetMessages {

    /// @param revision of the session after the edit; the messages last until the next change
    private record LastEdit(EditReport report, List<Position> cells, boolean committed, long revision) {}

    private final TableContext context;
    private final Consumer<Position> goTo;
    private Optional<LastEdit> last = Optional.empty();
    private @Nullable VisibleTable searched;
    private Optional<Message> firstConflict = Optional.empty();

    SheetMessages(TableContext context, Consumer<Position> goTo) {
        this.context = context;
        this.goTo = goTo;
    }

    /// @param committed whether the edit is an undo step
    void edited(EditReport report, List<Position> cells, boolean committed) {
        last = Optional.of(new LastEdit(report, cells, committed, context.session().revision()));
        searched = null;
    }

    void forget() {
        last = Optional.empty();
    }

    List<Message> of(VisibleTable table, Position cursor, boolean whatIf) {
        List<Message> messages = new ArrayList<>();
        if (whatIf && table.whole().hasStates()) {
            return List.of(new Message(Kind.HINT, "Select a row and press %s to fail or restore it."
                    .formatted(context.actions().get(Command.FAIL_SELECTION).keyText()), Optional.empty()));
        }
        Optional<LastEdit> edit = last.filter(each -> each.revision() == context.session().revision());
        edit.filter(LastEdit::committed).flatMap(each -> each.report().summary())
                .ifPresent(summary -> messages.add(new Message(Kind.EDIT, summary, "Undo", () -> context.actions().run(Command.UNDO))));
        edit.map(each -> each.report().rejected()).filter(all -> !all.isEmpty()).map(this::rejected).ifPresent(messages::add);
        conflict(table, cursor, false).or(() -> edit.flatMap(each -> firstConflict(table, each))).ifPresent(messages::add);
        if (table.rowCount() < table.whole().rowCount()) {
            messages.add(new Message(Kind.HINT, "The filter shows %d of %s.".formatted(table.rowCount(),
                    Count.of(table.whole().rowCount(), table.noun())), Optional.empty()));
        } else if (table.rowCount() == 0 && messages.isEmpty()) {
            messages.add(new Message(Kind.HINT, "This design has no %ss.%s".formatted(table.noun(),
                    table.nextName().isPresent() ? " Type a name, or paste rows from a spreadsheet." : ""), Optional.empty()));
        }
        return messages;
    }

    /// A paste changes thousands of cells, so they are not searched again when only the cursor moves.
    @SuppressWarnings("ReferenceEquality")
    private Optional<Message> firstConflict(VisibleTable table, LastEdit edit) {
        if (table != searched) {
            searched = table;
            firstConflict = edit.cells().stream().flatMap(at -> conflict(table, at, true).stream()).findFirst();
        }
        return firstConflict;
    }

    private Message rejected(List<String> all) {
        String text = "Rejected " + Count.of(all.size(), "value");
        return new Message(Kind.REJECTED, text + ". " + all.getFirst(), all.size() == 1 ? "Show" : "Show all", () -> {
            TextArea list = new TextArea(String.join("\n", all));
            list.setEditable(false);
            list.setPrefSize(760, 320);
            context.dialogs().choose(text, list, List.of("Close"));
        });
    }

    private Optional<Message> conflict(VisibleTable table, Position at, boolean elsewhere) {
        if (at.row() >= table.rowCount() || at.column() >= table.columns().size()) {
            return Optional.empty();
        }
        State state = table.cell(at).state();
        return state != State.ERROR && state != State.WARNING ? Optional.empty()
                : table.note(at).map(note -> new Message(state == State.ERROR ? Kind.ERROR : Kind.WARNING, note,
                        Optional.of(new MessageLine.Link("Go to cell", () -> goTo.accept(at))).filter(_ -> elsewhere)));
    }
}
