package org.quorate.simulate.goal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Resources;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Intentions;
import org.quorate.model.ServiceGoal;
import org.quorate.simulate.whatif.impact.Services;

/// Derives from `goals` and `intentions` what each service must survive.
public final class Requirements {

    private final List<ServiceGoal> goals;
    private final Intentions intentions;
    private final List<Set<String>> named;

    public Requirements(Facts facts, Design design) {
        goals = design.goals();
        intentions = design.topology().intentions();
        named = goals.stream()
                .map(goal -> goal.services().stream().flatMap(name -> services(facts, name).stream()).collect(Collectors.toSet())).toList();
    }

    /// Returns the services that a name in a goal means: the one that contains a resource, or those of a tag.
    public static List<String> services(Facts facts, String name) {
        Resources resources = facts.resources();
        return Stream.concat(Stream.of(name), resources.meant(name).stream()).flatMap(each -> resources.find(each).stream())
                .map(each -> resources.outermost(each).name()).filter(Services.of(facts).names()::contains).distinct().toList();
    }

    /// Returns the kinds that need a verdict.
    List<FailureKind> kinds() {
        return Stream.of(FailureKind.values())
                .filter(kind -> intended(kind).isPresent() || goals.stream().anyMatch(goal -> goal.survive().contains(kind))).toList();
    }

    boolean isNamed(String service) {
        return named.stream().anyMatch(names -> names.contains(service));
    }

    /// Returns those of the goals first.
    public List<Requirement> of(GoalService service, FailureKind kind) {
        List<Requirement> all = new ArrayList<>();
        for (int i = 0; i < goals.size(); i++) {
            ServiceGoal goal = goals.get(i);
            boolean applies = goal.services().isEmpty() ? !isNamed(service.name()) : named.get(i).contains(service.name());
            if (applies && goal.survive().contains(kind)) {
                boolean hasInstances = service.resource() instanceof Clone || service.resource() instanceof Bundle;
                int instances = hasInstances ? goal.instances().orElse(1) : 1;
                all.add(new Requirement(Optional.of(i), true, goal.within(), instances, goal.duringMaintenance()));
            }
        }
        intended(kind).filter(_ -> service.instances() > 0).ifPresent(all::add);
        return all;
    }

    private Optional<Requirement> intended(FailureKind kind) {
        boolean mustSurvive = switch (kind) {
            case NODES -> intentions.survive().orElse(0) > 0;
            case SITE -> intentions.siteFailOver();
            default -> false;
        };
        boolean applies = mustSurvive || (intentions.failOver().isPresent() && kind != FailureKind.NODES);
        return Optional.of(new Requirement(Optional.empty(), mustSurvive, intentions.failOver(), 1, false)).filter(_ -> applies);
    }
}
