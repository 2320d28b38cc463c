package org.quorate.simulate.whatif.placement;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.whatif.state.Situation;

/// Who says where everything runs.
public interface Engine {

    /// the built-in one
    Engine BUILT_IN = (state, _) -> Scheduler.assign(state.problem(), state);

    /// @param state     the situation as the scheduler sees it
    /// @param situation the same, for what a scheduler has no word for
    /// @throws UncheckedIOException if it does not say; the message of the cause is for the user
    Assignment assign(ClusterState state, Situation situation);

    /// Pacemaker's own. What can run nowhere is banned from all nodes by constraints, since a status has no word for it; that a node
    /// cannot be fenced it does not know.
    static Engine crmSimulate(CrmSimulate tool) {
        return (state, situation) -> {
            try {
                Assignment own = BUILT_IN.assign(state, situation);
                Set<String> never = new HashSet<>();
                // it plans starts that wait for each other, and cannot carry them out
                own.places().forEach((instance, placed) -> placed.reason().filter(Reason.CIRCLE::equals).ifPresent(_ -> never.add(instance)));
                return tool.assign(StatusWriting.banning(StatusWriting.cib(state), state, never)).explainedBy(own);
            } catch (CrmSimulate.Failure failure) {
                throw new UncheckedIOException(new IOException(failure.getMessage(), failure));
            }
        };
    }
}
