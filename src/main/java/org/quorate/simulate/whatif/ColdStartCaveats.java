package org.quorate.simulate.whatif;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.unknown.Gap;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.outage.StartCircles;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.state.Warning;

/// Lists the warning and the assumptions of a cold start.
public final class ColdStartCaveats {

    public static final Gap BOOT = new Gap("the boot time of the hardware", "not included",
            "After a power loss, times count from the moment when all hardware has booted: assuming that it starts by itself, "
                    + "with the cluster services enabled");

    public static final Gap BMC = new Gap("whether the BMC of a host that stays down works", "yes",
            "If a host stays down after a power loss, assuming that its BMC works");

    private ColdStartCaveats() {
    }

    static Optional<Warning> warning(Facts facts, Course course) {
        if (!Event.ColdStart.isAmong(course.events())) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>(StartCircles.of(facts).names());
        if (!course.plan().isQuorate() && Members.of(facts).runsOwnQnetd()) {
            facts.topology().quorumDevice().ifPresent(device -> names.add(device.name()));
        }
        return names.isEmpty() ? Optional.empty() : Optional.of(new Warning.StartCircle(names));
    }

    static Stream<Gap> gaps(Outcome outcome) {
        return Event.ColdStart.isAmong(outcome.events()) ? Stream.of(BOOT) : Stream.empty();
    }
}
