package org.quorate.app.edit;

import java.util.List;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.export.change.Differences;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;
import org.quorate.importing.source.PastedCommands;
import org.quorate.model.Design;
import org.quorate.text.Names;

/// The result of pasted commands, with one line for each changed object and its values.
record CommandsPreview(PastedCommands commands, List<String> changes) {

    private static final int LISTED_VALUES = 6;

    static CommandsPreview of(String text, Design design) {
        PastedCommands result = text.isBlank() ? new PastedCommands(design, List.of(), List.of())
                : PastedCommands.apply(text, design, NodeIds.of(design.topology()));
        if (result.changes().isEmpty()) {
            return new CommandsPreview(result, List.of());
        }
        List<String> lines = Differences.between(design, result.design()).stream().map(CommandsPreview::line).toList();
        // A comparison omits what has no effect on the cluster, such as the id of a constraint.
        return new CommandsPreview(result, lines.isEmpty() ? result.changes() : lines);
    }

    private static String line(ObjectChange change) {
        List<String> values = change.values().stream().map(ValueChange::abridged).map(CommandsPreview::words).toList();
        String details = values.isEmpty() ? "" : ": " + Names.listed(values, LISTED_VALUES);
        return switch (change.kind()) {
            case ADDED -> "Add " + change.title() + details;
            case CHANGED -> "Change " + change.title() + details;
            case REMOVED -> "Delete " + change.title();
        };
    }

    private static String words(ValueChange value) {
        return value.name() + value.after().map("="::concat).orElse(" removed") + value.before().map(" (was %s)"::formatted).orElse("");
    }
}
