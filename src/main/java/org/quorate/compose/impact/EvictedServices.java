package org.quorate.compose.impact;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.constraints.Locations;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.services.KindChange;
import org.quorate.compose.services.Location;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Asks about the services that would lose or leave a node only because a node gets another kind.
final class EvictedServices {

    private EvictedServices() {
    }

    /// One question covers the rules and the scores.
    static Optional<Question> question(Transition transition) {
        Optional<Question> rules = byRules(transition);
        Transition adapted = rules.map(open -> transition.then(open.answers().getFirst().edit())).orElse(transition);
        Map<Resource, Integer> gains = neededGains(adapted);
        if (gains.isEmpty()) {
            return rules;
        }
        Design kept = raised(adapted, gains).after().design();
        Edit keeping = Edit.of("", _ -> kept);
        String reason = "Without a higher score, %s would start on another node %s, and stay there".formatted(
                Transition.listed(gains.keySet().stream().map(transition::name).toList()), occasion(adapted, gains.keySet()));
        if (rules.isEmpty()) {
            return Optional.of(new Question(reason,
                    List.of(new Question.Answer("Keep in place", keeping), new Question.Answer("Move anyway", Edit.of("", same -> same)))));
        }
        Question.Answer adapting = rules.get().answers().getFirst();
        return Optional.of(new Question(rules.get().reason() + ". " + reason, List.of(new Question.Answer("Keep in place", keeping),
                new Question.Answer(adapting.verb() + " only", adapting.edit()), rules.get().answers().getLast())));
    }

    /// A rule may admit a service to the changed node without a question, unless that draws the service away from its own node.
    private static Optional<Question> byRules(Transition transition) {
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

    private static String occasion(Transition transition, Set<Resource> services) {
        boolean duringChange = services.stream().anyMatch(service -> transition.destination(service).isPresent());
        return duringChange ? "during the change" : "when the cluster starts";
    }

    /// Doubles the added scores until each service ends on its node. A service that no score brings back gets none.
    private static Map<Resource, Integer> neededGains(Transition transition) {
        List<Resource> open = new ArrayList<>(transition.services().stream().filter(each -> home(transition, each).isPresent()).toList());
        Map<Resource, Integer> gains = new LinkedHashMap<>();
        while (true) {
            Transition trial = raised(transition, gains);
            List<Resource> leaving = open.stream().filter(service -> trial.destination(service).isPresent()
                    || !Transition.place(trial.after(), service).equals(home(transition, service))).toList();
            if (leaving.isEmpty()) {
                return gains;
            }
            for (Resource service : leaving) {
                if (gains.merge(service, Location.PREFERENCE.orZero(), (gain, _) -> 2 * gain) >= Score.LIMIT) {
                    gains.remove(service);
                    open.remove(service);
                }
            }
        }
    }

    /// Returns the changed node on which a service ran, and still may run.
    private static Optional<Node> home(Transition transition, Resource service) {
        return transition.kindChanges().stream().filter(change -> change.suits(service)
                && Transition.place(transition.before(), transition.earlier(service).orElseThrow()).equals(Optional.of(change.old())))
                .map(KindChange::now).filter(node -> transition.after().facts().locations().allows(service, node)).findFirst();
    }

    private static Transition raised(Transition transition, Map<Resource, Integer> gains) {
        Draft draft = transition.after();
        Fresh fresh = draft.fresh();
        List<LocationConstraint> preferences = new ArrayList<>();
        gains.forEach((service, gain) -> preferences.add(
                new Location(draft, service.name(), fresh).raised(home(transition, service).orElseThrow().name(), gain)));
        return gains.isEmpty() ? transition : transition.then(Edit.put("", preferences));
    }
}
