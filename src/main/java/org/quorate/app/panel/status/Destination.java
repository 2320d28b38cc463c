package org.quorate.app.panel.status;

import org.quorate.analysis.hardware.Part;
import org.quorate.app.action.Command;

/// The place that completes or explains a step.
public sealed interface Destination {

    /// A dialog or view, for the whole design.
    record Run(Command command) implements Destination {}

    record Panel(String id) implements Destination {}

    /// A port in the Hardware view.
    record OpenPort(Part port) implements Destination {}

    /// The worst cell of the Goals view.
    record WorstGoal() implements Destination {}
}
