package org.quorate.lesson;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.placement.Fate;

/// What follows on a design from the failure that a question is about.
public record Prediction(Facts facts, Outcome outcome) {

    /// Of the instances of a resource, or of all that is in a group or clone.
    Stream<Fate> fates(String resource) {
        return primitives(resource).stream().flatMap(this::own);
    }

    /// Where a resource runs afterwards. A group runs where all of its members do.
    List<String> places(String resource) {
        return fates(resource).flatMap(fate -> fate.to().stream()).distinct().filter(node -> primitives(resource).stream()
                .allMatch(primitive -> own(primitive).flatMap(fate -> fate.to().stream()).anyMatch(node::equals))).toList();
    }

    private List<String> primitives(String resource) {
        List<String> inside = facts.resources().find(resource).stream().flatMap(facts.resources()::primitives).map(Resource::name).toList();
        return inside.isEmpty() ? List.of(resource) : inside;
    }

    private Stream<Fate> own(String primitive) {
        return outcome.fates().stream().filter(fate -> fate.resource().equals(primitive));
    }
}
