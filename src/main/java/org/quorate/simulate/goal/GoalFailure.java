package org.quorate.simulate.goal;

import java.util.List;
import org.quorate.analysis.Part;
import org.quorate.model.Settings;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.whatif.event.Event;

/// One failure that goals are checked against.
///
/// @param events the events of one instant; none for a service that misses its goal without a failure
/// @param words  the same in the words of `simulate`
/// @param phrase the same as a clause: `sw-san fails`
public record GoalFailure(List<Event> events, List<String> words, String phrase) {

    static final GoalFailure NONE = new GoalFailure(List.of(), List.of(), "nothing fails");

    /// Returns the name in JSON and in an accepted risk: `sw-san`, `crash:web`, `n1,n2`. It does not depend on where a resource runs.
    public String name() {
        return words.isEmpty() ? "none" : String.join(",", words).replaceFirst("^(crash:.*)@[^@]*$", "$1");
    }

    /// Returns the name without the verb and the type of object, for a table.
    public String label() {
        return name().replaceAll("(^|,)([a-z-]+:)+", "$1").replace(",", ", ");
    }

    public List<Part> parts() {
        return FailureList.parts(events);
    }

    /// Whether a waiver accepts that this failure makes the service miss its goals.
    boolean isAccepted(GoalService service, Settings.Waiver waiver) {
        return waiver.rule().equals(GoalMiss.RULE) && waiver.covers(service.resource().id())
                && waiver.failure().map(written -> written.equals(name()) || written.equals(label())).orElse(true);
    }
}
