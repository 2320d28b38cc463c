package org.quorate.compose;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.FailureKind;
import org.quorate.model.Intentions;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Ranges;

/// Edits the goals of a design. Requiring or releasing a kind of failure never changes the goals of other services.
public record GoalEdits(Facts facts) {

    public static Edit add(ServiceGoal goal) {
        return edit("Add goal", goals -> goals.add(goal));
    }

    public static Edit replace(ServiceGoal goal, ServiceGoal edited) {
        return edit("Edit goal", goals -> Collections.replaceAll(goals, goal, edited));
    }

    public static Edit remove(ServiceGoal goal) {
        return edit("Remove goal", goals -> goals.remove(goal));
    }

    /// Sets the intentions that feed the verdict, and keeps the others.
    public static Edit intend(Optional<Integer> survive, Optional<Integer> failOver, boolean liveMigration, boolean siteFailOver) {
        return Edit.of("Edit cluster-wide goals", design -> {
            Topology topology = design.topology();
            Intentions old = topology.intentions();
            Intentions edited = new Intentions(survive, failOver, liveMigration, siteFailOver, old.guestMemory(), old.guestCpus(),
                    old.headroomNodes(), old.headroomRacks());
            return edited.equals(old) ? design
                    : design.withTopology(new Topology(topology.elements(), topology.cluster(), edited, topology.ownAgents(),
                            topology.target()));
        });
    }

    /// Returns whether `goals` requires all these services to survive a kind of failure.
    public boolean requires(List<ServiceGoal> goals, List<String> services, FailureKind kind) {
        return requiredFor(goals, kind).containsAll(services);
    }

    /// Adds a kind to the first goal of each service, so that the limits of that goal apply.
    public Edit require(List<String> services, FailureKind kind) {
        return edit("Require %s for %s".formatted(kind.word(), Ranges.of(services)), goals -> {
            Set<String> open = new LinkedHashSet<>(services);
            open.removeAll(requiredFor(goals, kind));
            List<ServiceGoal> before = List.copyOf(goals);
            copyDefaults(goals, open);
            for (ServiceGoal goal : List.copyOf(goals)) {
                Set<String> covered = covered(goals, goal);
                setKinds(goals, goal, open, Stream.concat(goal.survive().stream(), Stream.of(kind)).sorted().toList());
                open.removeAll(covered);
            }
            if (!open.isEmpty()) {
                goals.add(new ServiceGoal(List.copyOf(open), List.of(kind), Optional.empty()));
            }
            simplify(goals, before);
        });
    }

    public Edit release(List<String> services, FailureKind kind) {
        return edit("Release %s for %s".formatted(kind.word(), Ranges.of(services)), goals -> {
            Set<String> chosen = Set.copyOf(services);
            List<ServiceGoal> before = List.copyOf(goals);
            copyDefaults(goals, chosen);
            for (ServiceGoal goal : goals.stream().filter(each -> each.survive().contains(kind)).toList()) {
                setKinds(goals, goal, chosen, goal.survive().stream().filter(other -> other != kind).toList());
            }
            simplify(goals, before);
        });
    }

    /// A service loses the default goals as soon as a goal names it, so it gets a copy of each.
    private void copyDefaults(List<ServiceGoal> goals, Set<String> chosen) {
        Set<String> unnamed = unnamed(goals);
        List<String> leaving = unnamed.stream().filter(chosen::contains).toList();
        if (!leaving.isEmpty() && leaving.size() < unnamed.size()) {
            goals.addAll(defaults(goals).stream().map(goal -> goal.withServices(leaving)).toList());
        }
    }

    /// Changes a goal for the chosen services, and splits it if it has others too.
    private void setKinds(List<ServiceGoal> goals, ServiceGoal goal, Set<String> chosen, List<FailureKind> kinds) {
        Set<String> covered = covered(goals, goal);
        List<String> own = covered.stream().filter(chosen::contains).toList();
        if (own.isEmpty()) {
            return;
        }
        int position = goals.indexOf(goal);
        if (own.size() == covered.size()) {
            goals.set(position, goal.withKinds(kinds));
        } else {
            goals.set(position, goal.withServices(goal.services().stream().flatMap(name -> without(name, chosen)).distinct().toList()));
            goals.add(position + 1, goal.withServices(own).withKinds(kinds));
        }
    }

    /// Expands a tag only if it contains a chosen service.
    private Stream<String> without(String name, Set<String> chosen) {
        return meant(name).anyMatch(chosen::contains) ? meant(name).filter(each -> !chosen.contains(each)) : Stream.of(name);
    }

    /// Removes or merges the changed goals where the requirements stay the same.
    private void simplify(List<ServiceGoal> goals, List<ServiceGoal> before) {
        for (int position = goals.size() - 1; position >= 0; position--) {
            ServiceGoal goal = goals.get(position);
            List<ServiceGoal> others = new ArrayList<>(goals);
            others.remove(position);
            if (!before.contains(goal) && (termsByService(others).equals(termsByService(goals)) || merge(goal, others))) {
                goals.clear();
                goals.addAll(others);
            }
        }
    }

    /// Adds the services of a goal to another one with the same terms, and returns whether there is one.
    private static boolean merge(ServiceGoal goal, List<ServiceGoal> others) {
        Optional<ServiceGoal> alike = others.stream()
                .filter(other -> !goal.services().isEmpty() && !other.services().isEmpty() && terms(other).equals(terms(goal))).findFirst();
        alike.ifPresent(other -> others.set(others.indexOf(other),
                other.withServices(Stream.concat(other.services().stream(), goal.services().stream()).distinct().toList())));
        return alike.isPresent();
    }

    private Set<Map.Entry<String, ServiceGoal>> termsByService(List<ServiceGoal> goals) {
        return goals.stream().filter(goal -> !goal.survive().isEmpty())
                .flatMap(goal -> covered(goals, goal).stream().map(service -> Map.entry(service, terms(goal)))).collect(Collectors.toSet());
    }

    private static ServiceGoal terms(ServiceGoal goal) {
        return goal.withServices(List.of()).withKinds(goal.survive().stream().sorted().toList());
    }

    private Set<String> requiredFor(List<ServiceGoal> goals, FailureKind kind) {
        return goals.stream().filter(goal -> goal.survive().contains(kind)).flatMap(goal -> covered(goals, goal).stream())
                .collect(Collectors.toSet());
    }

    private Set<String> covered(List<ServiceGoal> goals, ServiceGoal goal) {
        return goal.services().isEmpty() ? unnamed(goals)
                : goal.services().stream().flatMap(this::meant).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Set<String> unnamed(List<ServiceGoal> goals) {
        Set<String> names = Services.of(facts).units().stream().filter(Services.Unit::isService).map(Services.Unit::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        goals.stream().flatMap(goal -> goal.services().stream()).flatMap(this::meant).forEach(names::remove);
        return names;
    }

    private Stream<String> meant(String name) {
        return Requirements.services(facts, name).stream();
    }

    private static List<ServiceGoal> defaults(List<ServiceGoal> goals) {
        return goals.stream().filter(goal -> goal.services().isEmpty()).toList();
    }

    private static Edit edit(String label, Consumer<List<ServiceGoal>> change) {
        return Edit.of(label, design -> {
            List<ServiceGoal> goals = new ArrayList<>(design.goals());
            change.accept(goals);
            return goals.equals(design.goals()) ? design : design.withGoals(goals);
        });
    }
}
