package org.quorate.simulate.goal;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Part;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;

/// A fact that the design does not state, and the best case that the simulations use in its place.
///
/// @param part      the object, or its port, supply or BMC, whose fact is missing; empty for [MissingFact#OTHER]
/// @param name      the name of the object
/// @param kinds     the kinds of failure whose result it can change; none if it makes no verdict conditional
/// @param avoided   the places, hosts, power sources, switches or storages that the answer must not be
/// @param condition a clause that follows "Met if": `qnetd is in neither east nor west`. For [MissingFact#OTHER] it is a sentence
/// @param waiver    present if the user has accepted the assumption
/// @param seconds   the time that is left for [MissingFact#TIMES]
public record Assumption(MissingFact fact, Optional<Part> part, String name, List<FailureKind> kinds, List<ElementId> avoided,
        String condition, Optional<Settings.Waiver> waiver, Optional<Long> seconds) {

    public Assumption(MissingFact fact, Optional<Part> part, String name, List<FailureKind> kinds, List<ElementId> avoided,
            String condition,
            Optional<Settings.Waiver> waiver) {
        this(fact, part, name, kinds, avoided, condition, waiver, Optional.empty());
    }

    /// Creates an assumption that makes no verdict conditional.
    public static Assumption note(String sentence) {
        return new Assumption(MissingFact.OTHER, Optional.empty(), "", List.of(), List.of(), sentence, Optional.empty());
    }

    public Optional<ElementId> object() {
        return part.map(Part::element);
    }

    public boolean isCondition() {
        return !kinds.isEmpty();
    }

    /// Whether another assumption asks for the same database in less time, so that this one adds nothing.
    boolean followsFrom(Assumption other) {
        return part.equals(other.part) && seconds.isPresent() && other.seconds.filter(less -> less < seconds.get()).isPresent();
    }

    public boolean isOpen() {
        return waiver.isEmpty();
    }

    /// Returns a sentence for a list of assumptions.
    public String text() {
        return fact == MissingFact.OTHER ? condition : "%s: %s.".formatted(isOpen() ? "Assumed" : "Accepted", condition);
    }

    /// Returns the waiver that accepts this fact of this object as assumed.
    public Settings.Waiver acceptance(String reason, String by, Optional<LocalDate> until) {
        return new Settings.Waiver(GoalMiss.RULE, object(), reason, by, until, Optional.of(waiverName()));
    }

    /// Attaches the first of some waivers that accepts it.
    public Assumption acceptedBy(List<Settings.Waiver> waivers) {
        Optional<Settings.Waiver> found = waivers.stream().filter(each -> each.rule().equals(GoalMiss.RULE)
                && each.failure().equals(Optional.of(waiverName())) && object().filter(each::covers).isPresent()).findFirst();
        return with(found);
    }

    public Assumption with(Optional<Settings.Waiver> acceptance) {
        return new Assumption(fact, part, name, kinds, avoided, condition, acceptance, seconds);
    }

    private String waiverName() {
        return "assumed:" + fact.word();
    }
}
