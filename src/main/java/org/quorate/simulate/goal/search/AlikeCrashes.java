package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.Services;

/// Groups the crashes of resources that differ only in names and sizes, so that any fault of one can stand for that of the others.
public final class AlikeCrashes {

    private final List<String> services;
    private final Map<Event.Crash, String> subjects = new LinkedHashMap<>();
    private final Optional<Colouring> colours;

    public AlikeCrashes(WhatIf whatIf) {
        GoalSearch search = GoalSearch.of(whatIf.facts());
        SearchContext context = search.whatIf() == whatIf ? search.context() : new SearchContext(whatIf, new ServiceEffects(whatIf));
        KindFailures crashes = KindFailures.of(context, FailureKind.CRASH, false);
        for (GoalFailure crash : crashes.singles()) {
            subjects.put((Event.Crash) crash.events().getFirst(), FailureScope.subject(crash));
        }
        services = Services.of(whatIf.facts()).units().stream().map(Services.Unit::name).toList();
        colours = subjects.size() < 2 ? Optional.empty() : Shortcuts.of(crashes).map(Shortcuts::start);
    }

    /// Returns the crashes in the order of the design.
    public List<Event.Crash> all() {
        return List.copyOf(subjects.keySet());
    }

    /// Each crash is a group of its own if a tie between nodes can decide its result.
    public List<List<Event.Crash>> groups() {
        Map<Object, List<Event.Crash>> groups = new LinkedHashMap<>();
        subjects.forEach((crash, subject) -> groups
                .computeIfAbsent(colours.<Object>map(each -> each.of(subject)).orElse(subject), _ -> new ArrayList<>()).add(crash));
        return List.copyOf(groups.values());
    }

    /// Transfers the effects of some faults of one resource to the others of its group. Empty: a fault treats alike services differently,
    /// so a tie has decided.
    ///
    /// @param faults the effects of each, by the name of the affected service
    public <T> Optional<Function<Event.Crash, List<Map<String, T>>>> transfer(Event.Crash known, List<Map<String, T>> faults) {
        if (faults.stream().allMatch(Map::isEmpty)) {
            return Optional.of(_ -> faults);
        }
        Colouring seen = seenFrom(known);
        List<Map<Long, T>> byColour = new ArrayList<>();
        for (Map<String, T> effects : faults) {
            byColour.add(new HashMap<>());
            effects.forEach((service, effect) -> byColour.getLast().put(seen.of(service), effect));
        }
        return faults.equals(apply(byColour, seen)) ? Optional.of(other -> apply(byColour, seenFrom(other))) : Optional.empty();
    }

    private Colouring seenFrom(Event.Crash crash) {
        return colours.orElseThrow().marking(List.of(subjects.getOrDefault(crash, "")));
    }

    private <T> List<Map<String, T>> apply(List<Map<Long, T>> faults, Colouring seen) {
        return faults.stream().map(byColour -> byName(byColour, seen)).toList();
    }

    private <T> Map<String, T> byName(Map<Long, T> byColour, Colouring seen) {
        Map<String, T> effects = new LinkedHashMap<>();
        for (String service : services) {
            T effect = byColour.get(seen.of(service));
            if (effect != null) {
                effects.put(service, effect);
            }
        }
        return effects;
    }
}
