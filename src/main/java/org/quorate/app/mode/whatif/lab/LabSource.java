package org.quorate.app.mode.whatif.lab;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.lab.Lab;
import org.quorate.lab.LabPlan;
import org.quorate.lab.LabState;
import org.quorate.lab.compare.LabComparison;
import org.quorate.simulate.whatif.event.Event;

/// A running lab as the window uses it. All methods may block.
public interface LabSource extends AutoCloseable {

    /// Boots a lab. An interrupt cancels it.
    interface Starter {
        LabSource start(LabPlan plan, Consumer<String> progress) throws IOException;
    }

    /// Begins the comparison with the prediction.
    LabComparison comparison() throws IOException;

    /// @throws IOException if the lab has ended
    LabState state() throws IOException;

    void apply(List<Event> events) throws IOException;

    @Override
    void close();

    static LabSource real(LabPlan plan, Consumer<String> progress) throws IOException {
        Lab lab = Lab.start(plan, LabPlan.Size.LIMIT, progress);
        return new LabSource() {
            @Override
            public LabComparison comparison() throws IOException {
                return LabComparison.of(plan, lab);
            }

            @Override
            public LabState state() throws IOException {
                if (lab.failure().isPresent()) {
                    throw new IOException(lab.failure().get());
                }
                return lab.state();
            }

            @Override
            public void apply(List<Event> events) throws IOException {
                lab.apply(events);
            }

            @Override
            public void close() {
                lab.close();
            }
        };
    }
}
