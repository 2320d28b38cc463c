package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.analysis.Part;
import org.quorate.model.Element;
import org.quorate.model.Term;
import org.quorate.simulate.sweep.SweepResult.Failure;
import org.quorate.text.Ranges;

/// What a report calls the parts that fail.
record FailureWords(Review review) {

    String name(Part part) {
        return review.design().topology().find(part.element()).map(Element::name).orElse(part.element().value());
    }

    Term kind(Part part) {
        return part.aspect() == Part.Aspect.CONTROLLER ? Term.CONTROLLER
                : part.aspect() == Part.Aspect.API ? Term.CLOUD_API
                : review.design().topology().find(part.element()).map(Term::of).orElse(Term.RESOURCE);
    }

    /// `rack rack-a`
    String one(Part part) {
        return kind(part).one() + " " + name(part);
    }

    /// `Rack rack-a or host remote1`, `Any one of 6 PDUs, switch sw-2`
    String named(List<Part> parts, String between) {
        Map<Term, List<String>> byKind = new LinkedHashMap<>();
        parts.forEach(part -> byKind.computeIfAbsent(kind(part), _ -> new ArrayList<>()).add(name(part)));
        List<String> words = new ArrayList<>();
        byKind.forEach((kind, names) -> {
            long all = review.failures().failures().stream().filter(failure -> kind(part(failure)).equals(kind)).count();
            words.add(names.size() == 1
                    ? kind.one() + " " + names.getFirst()
                    : names.size() == all ? "any one of %s".formatted(kind.counted(names.size()))
                    : "one of the " + kind.many() + " " + Ranges.of(names));
        });
        String text = String.join(between, words);
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    static Part part(Failure failure) {
        return failure.failed().getFirst();
    }
}
