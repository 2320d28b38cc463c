package org.quorate.simulate.goal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;
import org.quorate.simulate.sweep.FailureList;
import org.quorate.simulate.whatif.event.Event;

/// One failure that goals are checked against.
///
/// @param events the events of one instant; none for a service that misses its goal without a failure
/// @param words  the same in the words of `simulate`
/// @param phrase the same as a clause: `sw-san fails`
/// @param returns the events that follow once the cluster is stable, in the words of `simulate`; only [FailureKind#RETURN] has some
public record GoalFailure(List<Event> events, List<String> words, String phrase, Map<Event, String> returns) {

    public static final GoalFailure NONE = new GoalFailure(List.of(), List.of(), "nothing fails");

    /// Equal for the failures that differ only in the node on which a resource crashes.
    public record Key(List<Part> parts, Optional<FailureKind> restart) {
    }

    public GoalFailure(List<Event> events, List<String> words, String phrase) {
        this(events, words, phrase, Map.of());
    }

    /// Returns its kind if that is one of [FailureKind#RESTARTS].
    public Optional<FailureKind> restart() {
        if (Event.ColdStart.isAmong(events)) {
            return Optional.of(FailureKind.COLD_START);
        }
        return returns.isEmpty() ? Optional.empty() : Optional.of(FailureKind.RETURN);
    }

    public Key key() {
        return new Key(parts(), restart());
    }

    /// Returns the name in JSON and in an accepted risk: `sw-san`, `crash:web`, `n1,n2`. It does not depend on where a resource runs.
    public String name() {
        if (!returns.isEmpty()) {
            return "return:" + String.join(",", words);
        }
        return words.isEmpty() ? "none" : String.join(",", words).replaceFirst("^(crash:.*)@[^@]*$", "$1");
    }

    /// Returns the name without the verb and the type of object, for a table.
    public String label() {
        return label(", ");
    }

    /// @param separator between the objects that fail together
    public String label(String separator) {
        String objects = name().replaceAll("(^|,)([a-z-]+:)+", "$1").replace(",", separator);
        if (Event.ColdStart.isAmong(events)) {
            return parts().isEmpty() ? "all nodes start" : "without " + objects;
        }
        return returns.isEmpty() ? objects : objects + " returns";
    }

    public List<Part> parts() {
        return FailureList.parts(events);
    }

    /// Whether a waiver accepts that this failure makes the service miss its goals.
    public boolean isAccepted(GoalService service, Settings.Waiver waiver) {
        return waiver.rule().equals(GoalMiss.RULE) && waiver.covers(service.resource().id())
                && waiver.failure().map(written -> written.equals(name()) || written.equals(label())).orElse(true);
    }
}
