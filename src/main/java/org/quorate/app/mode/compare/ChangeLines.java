package org.quorate.app.mode.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.diff.Comparison;
import org.quorate.drawing.state.Difference;
import org.quorate.export.ExportResult;
import org.quorate.export.ExportResult.Origin;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey.Type;
import org.quorate.export.pcs.Runner;
import org.quorate.model.ElementId;

/// Which lines of a change script belong to which difference, and what each does.
final class ChangeLines {

    /// of the settings that belong to no element
    private static final Map<Type, Pattern> SETTINGS =
            Map.of(Type.PROPERTIES, Pattern.compile("^ +(new property|\\w+_xml crm_config) .*"),
                    Type.RESOURCE_DEFAULTS, Pattern.compile("^ +(new resource defaults|\\w+_xml rsc_defaults) .*"),
                    Type.OPERATION_DEFAULTS, Pattern.compile("^ +(new resource op defaults|\\w+_xml op_defaults) .*"),
                    Type.COROSYNC, Pattern.compile("^ +pcs (cluster (config|link|node)|quorum) .*"));
    private static final Pattern COMMAND = Pattern.compile("^ +(new|pcs|new_xml|replace_xml|drop_xml) .*");
    private static final Pattern ADDS = Pattern.compile("^ +(new_xml|(new|pcs) (\\S+ ){1,3}?(create|add|add-guest|enable)) .*");
    private static final Pattern REMOVES = Pattern.compile("^ +(drop_xml|(new|pcs) (\\S+ ){1,3}?(remove|delete|disable|remove-guest)) .*");

    private ChangeLines() {
    }

    /// By which the lines of a difference are found.
    static ElementId key(ObjectChange change) {
        return change.element().orElseGet(change.key()::anchor);
    }

    /// A script from one design to the other, whose lines lead to the differences that they make or name.
    static ExportResult linked(ExportResult script, Comparison comparison) {
        String commands = Runner.omittedFrom(script.text());
        List<String> lines = commands.lines().toList();
        List<Origin> origins = new ArrayList<>(script.origins());
        for (ObjectChange change : comparison.changes()) {
            Pattern setting = SETTINGS.get(change.key().type());
            for (int i = 0; i < lines.size(); i++) {
                if (change.element().isEmpty() && setting != null && setting.matcher(lines.get(i)).matches()) {
                    origins.add(new Origin(i + 1, i + 1, List.of(key(change))));
                }
            }
        }
        return new ExportResult(commands, script.leftOut(), origins);
    }

    /// What a line does to the cluster; empty for what is no command.
    static Optional<Difference> sign(String line) {
        return !COMMAND.matcher(line).matches() ? Optional.empty()
                : Optional.of(ADDS.matcher(line).matches() ? Difference.ADDED : REMOVES.matcher(line).matches() ? Difference.REMOVED
                        : Difference.CHANGED);
    }
}
