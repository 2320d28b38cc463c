package org.quorate.app.panel.monitor;

import java.util.List;
import java.util.function.Supplier;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.simulate.StartState;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmMon;
import org.quorate.simulate.schedule.ReportedStatus;

/// What is to be printed, and for when.
///
/// @param about   what it follows from: as long as that is the same, nothing is computed anew
/// @param moment  `when this design is running with no failures`
/// @param answer  the lines; takes a while
public record Prediction(Object about, String moment, Supplier<List<CrmMon.Line>> answer) {

    /// The present design in its start state.
    public static Prediction of(DesignSession session) {
        Meaning meaning = session.meaning();
        StartState start = StartState.of(meaning.facts());
        String moment = start.showsFound() ? "for the cluster as found"
                : start.isImported() ? "for the cluster as found, with your changes applied"
                : "when this design is running with no failures";
        return new Prediction(meaning, moment, () -> {
            if (start.showsFound()) {
                ReportedStatus status = start.recovery().orElseThrow().status();
                return CrmMon.of(status.problem(), CrmMon.present(status));
            }
            ClusterState state = start.startup().state();
            return CrmMon.of(state.problem(), CrmMon.present(state));
        });
    }
}
