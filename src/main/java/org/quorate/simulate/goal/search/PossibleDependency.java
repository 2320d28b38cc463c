package org.quorate.simulate.goal.search;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.ElementId;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.whatif.event.Event;

/// A missing fact, seen as a dependency that the design neither states nor rules out.
///
/// @param part       the object, or its port, supply or BMC, whose fact is missing
/// @param subject    names in a sentence what may depend on a candidate: `qnetd`, `port 2 of n1`, `the data of fs`
/// @param candidates the possible answers
/// @param losses     the parts that fail with the true answer
/// @param spares     the switches of its other ports. It has no effect while one of them works
record PossibleDependency(MissingFact fact, Part part, String subject, List<ElementId> candidates, List<Part> losses,
        List<ElementId> spares) {

    PossibleDependency(MissingFact fact, Part part, String subject, List<ElementId> candidates, List<Part> losses) {
        this(fact, part, subject, candidates, losses, List.of());
    }

    /// Whether an outage takes more than the design shows, if the worst answer is true.
    boolean mayFollow(Outage outage) {
        return losses.stream().anyMatch(outage::works) && spares.stream().noneMatch(outage::works)
                && !candidates.stream().allMatch(outage::works);
    }

    /// Returns the candidates that an outage takes: the failed object itself if it is one.
    List<ElementId> taken(Outage outage) {
        Optional<ElementId> failed = outage.failed().stream().filter(each -> each.aspect() == Part.Aspect.WHOLE).map(Part::element)
                .filter(candidates::contains).findFirst();
        return failed.map(List::of).orElseGet(() -> candidates.stream().filter(each -> !outage.works(each)).toList());
    }

    List<Event> events() {
        return losses.stream().<Event>map(Event.Fail::new).toList();
    }

    /// The lists can name every switch of a design, so they are left out.
    @Override
    public int hashCode() {
        return part.hashCode() * 31 + fact.name().hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this || (other instanceof PossibleDependency that && fact == that.fact && part.equals(that.part)
                && subject.equals(that.subject) && candidates.equals(that.candidates) && losses.equals(that.losses)
                && spares.equals(that.spares));
    }
}
