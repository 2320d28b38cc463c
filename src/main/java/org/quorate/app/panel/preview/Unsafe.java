package org.quorate.app.panel.preview;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.app.dialog.Dialogs;
import org.quorate.diff.Hazard;

/// What `--allow-unsafe` is for the command: a change script with hazards leaves the window only when somebody insists.
public final class Unsafe {

    private Unsafe() {
    }

    /// Asks only where there are hazards.
    public static boolean isAllowed(List<Hazard> hazards, Dialogs dialogs) {
        return hazards.isEmpty() || dialogs.confirm("This script puts the cluster at risk during the change. Export it anyway?",
                hazards.stream().map(Hazard::told).collect(Collectors.joining("\n")), "Export anyway");
    }
}
