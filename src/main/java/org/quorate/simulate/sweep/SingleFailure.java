package org.quorate.simulate.sweep;

import java.util.List;
import org.quorate.analysis.Part;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceImpact;

/// The simulated failure of one component, and its impact on services.
public record SingleFailure(Part part, Outcome outcome, ServiceImpact impact) {

    public static SingleFailure of(WhatIf whatIf, Part part) {
        Outcome outcome = whatIf.next(whatIf.running(), List.of(new Event.Fail(part)));
        return new SingleFailure(part, outcome, ServiceImpact.of(whatIf, outcome));
    }
}
