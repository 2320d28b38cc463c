package org.quorate.cli.output;

import java.io.IOException;
import java.io.PrintStream;
import org.quorate.simulate.whatif.ScenarioRun;

/// Writes the outcomes of a simulated scenario in one output format.
public interface OutcomeReport {

    void write(ScenarioRun run, PrintStream out) throws IOException;
}
