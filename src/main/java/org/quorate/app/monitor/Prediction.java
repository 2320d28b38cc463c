package org.quorate.app.monitor;

import java.util.List;
import java.util.function.Supplier;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Meaning;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmMon;
import org.quorate.simulate.schedule.SchedulingProblem;

/// What is to be printed, and for when.
///
/// @param about   what it follows from: as long as that is the same, nothing is computed anew
/// @param moment  `when this design is running with no failures`
/// @param answer  the lines; takes a while
public record Prediction(Object about, String moment, Supplier<List<CrmMon.Line>> answer) {

    /// The present design, with all of it up.
    public static Prediction of(DesignSession session) {
        Meaning meaning = session.meaning();
        return new Prediction(meaning, "when this design is running with no failures", () -> {
            SchedulingProblem problem = SchedulingProblem.of(meaning.facts());
            return CrmMon.of(problem, CrmMon.present(ClusterState.settled(problem)));
        });
    }
}
