package org.quorate.report;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Element;
import org.quorate.model.Term;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;
import org.quorate.text.Sentence;

/// Names failures in a report.
final class FailureWords {

    private static final int MOST_KINDS = 3;
    /// From this many on, failures of one kind share a row although they stop different services.
    private static final int MANY = 3;

    private record Noun(String one, String many) {}

    private final Review review;
    private final Map<Noun, Long> totals;

    FailureWords(Review review, FailureResults results) {
        this.review = review;
        totals = results.all().stream().collect(Collectors.groupingBy(each -> noun(each.failure()), Collectors.counting()));
    }

    String name(GoalFailure failure) {
        return failure.parts().stream().map(this::name).collect(Collectors.joining(" + "));
    }

    private String name(Part part) {
        String name = review.design().topology().find(part.element()).map(Element::name).orElse(part.element().value());
        return switch (part.aspect()) {
            case PORT, SUPPLY, CABLE -> part.nameIn(review.design().topology());
            default -> name;
        };
    }

    /// Returns a value that is equal for failures of the same type of object.
    Object kind(FailureResult result) {
        return noun(result.failure());
    }

    private Noun noun(GoalFailure failure) {
        if (Event.ColdStart.isAmong(failure.events())) {
            return failure.parts().isEmpty() ? new Noun("cold start", "cold starts")
                    : new Noun("cold start without", "cold starts without");
        }
        if (!failure.returns().isEmpty()) {
            return new Noun("failure and return of", "failures and returns of");
        }
        if (failure.parts().size() != 1) {
            return new Noun(failure.parts().isEmpty() ? "no failure" : "nodes", "node sets");
        }
        if (failure.events().getFirst() instanceof Event.Crash) {
            return new Noun("crash of", "resource crashes");
        }
        Part part = failure.parts().getFirst();
        return switch (part.aspect()) {
            case PORT -> part.isDirectCable(review.design().topology()) ? new Noun("cable", "direct cables") : new Noun("port", "ports");
            case SUPPLY -> new Noun("power supply", "power supplies");
            case CONTROLLER -> noun(Term.CONTROLLER);
            case CABLE -> new Noun("cable", "cables between sites");
            case API -> noun(Term.CLOUD_API);
            default -> noun(review.design().topology().find(part.element())
                    .map(element -> Term.of(element, review.design().topology())).orElse(Term.RESOURCE));
        };
    }

    private static Noun noun(Term term) {
        return new Noun(term.one(), term.many());
    }

    /// Returns `Rack rack-a, or host remote1`, or `Any one of 6 PDUs`.
    String named(List<FailureResult> group) {
        List<List<FailureResult>> kinds = Groups.of(group, this::kind);
        int more = kinds.stream().skip(MOST_KINDS).mapToInt(List::size).sum();
        return Sentence.capitalised(kinds.stream().limit(MOST_KINDS).map(this::ofOneKind).collect(Collectors.joining(", or ")))
                + (more == 0 ? "" : " or %d more".formatted(more));
    }

    private String ofOneKind(List<FailureResult> group) {
        GoalFailure first = group.getFirst().failure();
        Noun noun = noun(first);
        if (group.size() == 1) {
            return (noun.one() + " " + name(first)).strip();
        }
        if (group.size() == 2) {
            return "%s %s or %s".formatted(noun.one(), name(first), name(group.getLast().failure()));
        }
        if (first.restart().isPresent()) {
            return "%s one of %s".formatted(noun.one(), Ranges.sorted(group.stream().map(each -> name(each.failure())).toList()));
        }
        if (group.size() == totals.getOrDefault(noun, 0L) && first.parts().size() == 1) {
            return "any one of %d %s".formatted(group.size(), noun.many());
        }
        if (group.size() > MANY && (first.parts().size() > 1 || first.parts().getFirst().aspect() == Part.Aspect.PORT)) {
            return "one of %d %s, such as %s".formatted(group.size(), noun.many(), name(first));
        }
        String names = Ranges.sorted(group.stream().map(each -> name(each.failure())).toList());
        return first.events().getFirst() instanceof Event.Crash ? "crash of one of " + names
                : "one of the %s %s".formatted(noun.many(), names);
    }

    /// Describes the first failure, and names it if the others differ.
    String impact(List<FailureResult> group) {
        FailureResult first = group.getFirst();
        String impact = first.impact(review.unmanaged().isEmpty() ? List.of() : List.of(Services.UNMANAGED_IMPACT));
        return group.stream().map(FailureResult::impact).allMatch(first.impact()::equals) ? impact
                : "if %s, %s".formatted(first.failure().phrase(), impact);
    }

    /// The same as sentences, with the services that only the other failures affect.
    String wholeImpact(List<FailureResult> group) {
        Set<String> others = group.stream().flatMap(each -> each.services().stream()).collect(Collectors.toCollection(HashSet::new));
        group.getFirst().services().forEach(others::remove);
        return impact(group) + "." + (others.isEmpty() ? "" : " The other failures also affect %s.".formatted(Ranges.sorted(others)));
    }

    /// Folds failures that stop the same services, and many of one kind that each stop their own.
    List<List<FailureResult>> folded(List<FailureResult> outages) {
        List<List<FailureResult>> same = Groups.of(outages, each -> List.of(Set.copyOf(each.down()), each.onCluster().size(),
                each.trials().stream().map(trial -> trial.effect().state()).distinct().toList()));
        return Groups.of(same, group -> List.of(group.stream().map(this::kind).toList(), group.getFirst().down().size())).stream()
                .flatMap(alike -> alike.size() < MANY ? alike.stream() : Stream.of(alike.stream().flatMap(List::stream).toList())).toList();
    }
}
