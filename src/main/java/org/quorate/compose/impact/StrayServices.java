package org.quorate.compose.impact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.services.Location;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// Asks about the services that would move into a guest node for which they are not meant.
final class StrayServices {

    private StrayServices() {
    }

    static Optional<Question> question(Transition transition) {
        List<Resource> strays = strays(transition);
        if (strays.isEmpty()) {
            return Optional.empty();
        }
        List<Question.Answer> answers = new ArrayList<>();
        if (strays.stream().anyMatch(stray -> home(transition, stray).isPresent())) {
            answers.add(new Question.Answer("Keep in place", Edit.of("", design -> kept(transition, design, true))));
        }
        answers.add(new Question.Answer("Keep on cluster nodes", Edit.of("", design -> kept(transition, design, false))));
        answers.add(new Question.Answer("Move anyway", Edit.of("", design -> design)));
        List<String> names = strays.stream().map(transition::name).toList();
        return Optional.of(new Question(Transition.listed(names) + " would be free to run in any guest node", answers));
    }

    private static List<Resource> strays(Transition transition) {
        if (transition.after().facts().nodes().of(Node.Kind.GUEST).findAny().isEmpty()) {
            return List.of();
        }
        return transition.services().stream().filter(service -> isStray(transition, service)).toList();
    }

    /// A service that loses its tie to a guest counts even if it would stay there for now.
    /// One that could always run anywhere may change to another empty guest.
    private static boolean isStray(Transition transition, Resource service) {
        Facts facts = transition.after().facts();
        List<Node> preferred = Transition.preferred(transition.after(), service);
        List<Node> places = facts.colocations().places(service, facts.locations());
        if (places.stream().noneMatch(Node::isClusterNode)) {
            return false;
        }
        Resource earlier = transition.earlier(service).orElseThrow();
        Optional<Node> old = Transition.place(transition.before(), earlier);
        boolean losesItsGuest = old.filter(Transition.preferred(transition.before(), earlier)::contains).flatMap(transition::successor)
                .filter(node -> node.kind() == Node.Kind.GUEST && places.contains(node)).isPresent();
        if (losesItsGuest && preferred.isEmpty()) {
            return true;
        }
        Optional<Node> guest = Transition.place(transition.after(), service).filter(node -> node.kind() == Node.Kind.GUEST);
        if (guest.isEmpty() || preferred.contains(guest.get())) {
            return false;
        }
        boolean wasOtherNode = transition.before().facts().locations().allowed(earlier).stream()
                .anyMatch(node -> transition.changes(node) && transition.successor(node).equals(guest));
        if (wasOtherNode || old.flatMap(transition::successor).equals(guest)) {
            return false;
        }
        return transition.displaces(service) || !facts.guests().inside(guest.get()).isEmpty();
    }

    /// Returns the node to which a deleted resource had tied a service.
    private static Optional<Node> home(Transition transition, Resource service) {
        Resource earlier = transition.earlier(service).orElseThrow();
        return Transition.place(transition.before(), earlier).filter(_ -> transition.detaches(service))
                .filter(Transition.preferred(transition.before(), earlier)::contains).flatMap(transition::successor);
    }

    /// Restricts one service at a time, because that can bring back its dependents, or push another service into a guest.
    private static Design kept(Transition transition, Design design, boolean atHome) {
        Transition present = transition.then(Edit.of("", _ -> design));
        Set<ElementId> restricted = new HashSet<>();
        while (true) {
            Draft draft = present.after();
            Optional<Resource> stray = strays(present).stream().filter(each -> !restricted.contains(each.id()))
                    .min(Comparator.comparingInt(each -> draft.facts().colocations().followed(each).size()));
            if (stray.isEmpty()) {
                return draft.design();
            }
            Resource service = stray.get();
            restricted.add(service.id());
            Location location = new Location(draft, service.name(), draft.fresh());
            present = present.then(home(present, service).filter(_ -> atHome)
                    .map(node -> location.on(service.name(), node, service.id()).getFirst().edit())
                    .orElseGet(() -> Edit.put("", location.onClusterNodes())));
        }
    }
}
