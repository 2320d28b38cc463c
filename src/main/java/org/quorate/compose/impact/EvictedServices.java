package org.quorate.compose.impact;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Locations;
import org.quorate.analysis.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.services.KindChange;
import org.quorate.compose.services.Location;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Asks about the services that would lose or leave a node only because a node gets another kind.
final class EvictedServices {

    private EvictedServices() {
    }

    /// A rule may admit a service to the changed node without a question, unless that draws the service away from its own node.
    static Optional<Question> byRules(Transition transition) {
        Locations old = transition.before().facts().locations();
        Locations locations = transition.after().facts().locations();
        List<String> services = new ArrayList<>();
        List<String> nodes = new ArrayList<>();
        List<String> names = new ArrayList<>();
        List<Edit> adaptations = new ArrayList<>();
        boolean areBanned = true;
        for (KindChange change : transition.kindChanges()) {
            List<LocationConstraint> constraints = new ArrayList<>();
            for (Resource service : transition.services().stream().filter(change::suits).toList()) {
                Resource earlier = transition.earlier(service).orElseThrow();
                List<LocationConstraint> own = locations.of(service).stream().filter(change::affects).toList();
                if (!own.isEmpty() && (old.allows(earlier, change.old()) || isDrawnTo(change.now(), service, transition))) {
                    services.add(transition.name(service));
                    nodes.add(change.now().name());
                    constraints.addAll(own);
                    areBanned &= !locations.allows(service, change.now());
                }
            }
            constraints.forEach(constraint -> names.add(constraint.name()));
            adaptations.add(change.adapting(constraints));
        }
        if (services.isEmpty()) {
            return Optional.empty();
        }
        String rules = Count.form(Set.copyOf(names).size(), "rule", "rules");
        String reason = "The location %s %s would %s %s %s %s".formatted(rules, Transition.listed(names),
                areBanned ? "ban" : "change the score of", Transition.listed(services), areBanned ? "from" : "on", Transition.listed(
                        nodes));
        Edit adapting = adaptations.reversed().stream().reduce(Edit::then).orElseThrow();
        return Optional.of(new Question(reason,
                List.of(new Question.Answer("Adapt " + rules, adapting), new Question.Answer("Do not adapt", Edit.of("",
                        design -> design)))));
    }

    private static boolean isDrawnTo(Node node, Resource service, Transition transition) {
        Locations locations = transition.after().facts().locations();
        return locations.allows(service, node) && Transition.place(transition.before(), transition.earlier(service).orElseThrow())
                .flatMap(transition::successor).flatMap(own -> locations.score(service, own))
                .filter(score -> score < locations.score(service, node).orElseThrow()).isPresent();
    }

    /// Without a preference, the balance of a fresh start can put a service of the changed node elsewhere.
    static Optional<Question> byBalance(Transition transition) {
        Transition kept = transition;
        List<Resource> open = new ArrayList<>(transition.services());
        List<String> names = new ArrayList<>();
        List<KindChange> changes = transition.kindChanges();
        for (int index = 0; index < open.size() && !changes.isEmpty(); index++) {
            Resource service = open.get(index);
            Draft draft = kept.after();
            Optional<Node> place = Transition.place(transition.before(), transition.earlier(service).orElseThrow());
            Optional<Node> home = changes.stream().filter(change -> place.equals(Optional.of(change.old())) && change.suits(service))
                    .map(KindChange::now).filter(node -> draft.facts().locations().allows(service, node)).findFirst();
            if (home.isPresent() && !home.equals(Transition.place(draft, service))) {
                Transition next = kept.then(Edit.put("", new Location(draft, service.name(), draft.fresh()).preference(home.get().name())));
                if (home.equals(Transition.place(next.after(), service))) {
                    kept = next;
                    names.add(transition.name(open.remove(index)));
                    // Its return can displace a service that was checked before.
                    index = -1;
                }
            }
        }
        Draft result = kept.after();
        return names.isEmpty() ? Optional.empty() : Optional.of(new Question(Transition.listed(names)
                + " would start on another node for balance",
                List.of(new Question.Answer("Keep in place", Edit.of("", _ -> result.design())),
                        new Question.Answer("Move anyway", Edit.of("", design -> design)))));
    }
}
