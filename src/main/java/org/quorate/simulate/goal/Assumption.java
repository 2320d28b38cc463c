package org.quorate.simulate.goal;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// A fact that the design does not state, and the best case that the simulations use in its place.
///
/// @param part      the object, or its port, supply or BMC, whose fact is missing; empty for [MissingFact#OTHER]
/// @param name      the name of the object
/// @param kinds     the kinds of failure whose result it can change; none if it makes no verdict conditional
/// @param avoided   the places, hosts, power sources, switches or storages that the answer must not be
/// @param condition a clause that follows "Met if": `qnetd is in neither east nor west`. For [MissingFact#OTHER] it is a sentence
/// @param waiver    present if the user has accepted the assumption
/// @param seconds   the time that is left for [MissingFact#TIMES]
/// @param pattern   the condition with `%s` for the name, if it also reads well with the names of several objects
public record Assumption(MissingFact fact, Optional<Part> part, String name, List<FailureKind> kinds, List<ElementId> avoided,
        String condition, Optional<Settings.Waiver> waiver, Optional<Long> seconds, Optional<String> pattern) {

    /// The start of the `failure` of a waiver that accepts an assumption.
    public static final String WAIVER_PREFIX = "assumed:";
    private static final int NAMED = 4;

    private static final Assumption UNEXPLAINED = note("the missing data is as assumed");

    public Assumption(MissingFact fact, Optional<Part> part, String name, List<FailureKind> kinds, List<ElementId> avoided,
            String condition, Optional<Settings.Waiver> waiver, Optional<Long> seconds) {
        this(fact, part, name, kinds, avoided, condition, waiver, seconds, Optional.empty());
    }

    public Assumption(MissingFact fact, Optional<Part> part, String name, List<FailureKind> kinds, List<ElementId> avoided,
            String condition,
            Optional<Settings.Waiver> waiver) {
        this(fact, part, name, kinds, avoided, condition, waiver, Optional.empty());
    }

    /// Creates an assumption that makes no verdict conditional.
    public static Assumption note(String sentence) {
        return note(MissingFact.OTHER, sentence);
    }

    public static Assumption note(MissingFact fact, String sentence) {
        return new Assumption(fact, Optional.empty(), "", List.of(), List.of(), sentence, Optional.empty());
    }

    /// Creates the substitute for open conditions that the search has not identified yet.
    public static Assumption unexplained(FailureKind kind) {
        return UNEXPLAINED.withKinds(List.of(kind));
    }

    /// Creates a condition that shares one clause with those of the same pattern.
    public static Assumption condition(MissingFact fact, Element object, FailureKind kind, String pattern) {
        return new Assumption(fact, Optional.of(Part.of(object.id())), object.name(), List.of(kind), List.of(),
                pattern.formatted(object.name()), Optional.empty(), Optional.empty(), Optional.of(pattern));
    }

    /// Creates a condition on the replication of a resource or storage.
    public static Assumption onReplication(Element object, FailureKind kind, String clause) {
        return new Assumption(MissingFact.REPLICATION, Optional.of(Part.of(object.id())), object.name(), List.of(kind), List.of(), clause,
                Optional.empty());
    }

    /// Returns the different clauses of some conditions. Those of one pattern become one.
    public static List<String> clauses(List<Assumption> conditions) {
        List<String> clauses = new ArrayList<>();
        for (List<Assumption> alike : Groups.of(conditions, each -> each.pattern.orElse(each.condition))) {
            String names = Ranges.of(alike.stream().map(Assumption::name).distinct().toList());
            clauses.add(alike.getFirst().pattern.map(shared -> shared.formatted(names)).orElse(alike.getFirst().condition));
        }
        return clauses;
    }

    /// Returns a clause such as `only if qnetd is not in east, and if db starts within 90 s`.
    public static String onlyIf(List<Assumption> conditions) {
        List<String> clauses = clauses(conditions);
        String named = String.join(", and if ", clauses.subList(0, Math.min(NAMED, clauses.size())));
        return "only if " + named + (clauses.size() > NAMED ? ", and under " + Count.of(clauses.size() - NAMED, "more condition") : "");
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

    public boolean isUnexplained() {
        return withKinds(List.of()).equals(UNEXPLAINED);
    }

    public boolean isOpen() {
        return waiver.isEmpty();
    }

    /// Returns a sentence for a list of assumptions.
    public String text() {
        return fact == MissingFact.OTHER || !isCondition() ? condition : "%s: %s.".formatted(isOpen() ? "Assumed" : "Accepted", condition);
    }

    /// Returns the waiver that accepts this fact of this object as assumed.
    public Settings.Waiver acceptance(String reason, String by, Optional<LocalDate> until) {
        return new Settings.Waiver(GoalMiss.RULE, object(), reason, by, until, Optional.of(waiverName(fact)));
    }

    /// Attaches the first of some waivers that accepts it.
    public Assumption acceptedBy(List<Settings.Waiver> waivers) {
        return with(object().flatMap(object -> waivers.stream().filter(each -> accepts(each, fact, object)).findFirst()));
    }

    public static boolean accepts(Settings.Waiver waiver, MissingFact fact, ElementId object) {
        return waiver.rule().equals(GoalMiss.RULE) && waiver.failure().equals(Optional.of(waiverName(fact))) && waiver.covers(object);
    }

    public Assumption with(Optional<Settings.Waiver> acceptance) {
        return new Assumption(fact, part, name, kinds, avoided, condition, acceptance, seconds, pattern);
    }

    public Assumption withKinds(List<FailureKind> others) {
        return new Assumption(fact, part, name, others, avoided, condition, waiver, seconds, pattern);
    }

    private static String waiverName(MissingFact fact) {
        return WAIVER_PREFIX + fact.word();
    }
}
