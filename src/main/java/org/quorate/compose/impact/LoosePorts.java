package org.quorate.compose.impact;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Asks about the ports that were connected to a deleted switch.
final class LoosePorts {

    private LoosePorts() {
    }

    /// Deleting them is the default if nothing loses its last port in a network.
    static Optional<Question> question(Transition transition) {
        List<Element> trimmed = new ArrayList<>();
        int count = 0;
        boolean areSpare = true;
        for (Element element : transition.after().topology().elements()) {
            List<Integer> loose = positions(transition, element);
            if (!loose.isEmpty()) {
                count += loose.size();
                Element rest = isNumbered(transition.after().design(), element) ? element : without(element, loose);
                areSpare &= networks(rest).equals(networks(element));
                if (!rest.equals(element)) {
                    trimmed.add(rest);
                }
            }
        }
        if (trimmed.isEmpty()) {
            return Optional.empty();
        }
        String ports = Count.form(count, "port", "ports");
        Question.Answer delete = new Question.Answer("Delete " + ports, Edit.put("", trimmed).completed(LoosePorts::withoutBonds));
        Question.Answer keep = new Question.Answer("Keep " + ports, Edit.of("", design -> design));
        String reason = Count.of(count, "port loses its cable", "ports lose their cables");
        return Optional.of(new Question(reason, areSpare ? List.of(delete, keep) : List.of(keep, delete)));
    }

    /// Returns the positions, from 0, of an object's ports that have lost their switch.
    static List<Integer> positions(Transition transition, Element now) {
        Elements left = transition.after().topology().elements();
        List<Port> earlier = transition.before().topology().find(now.id()).map(Ports::of).orElse(List.of()).stream()
                .filter(port -> left.contains(port.network())).toList();
        if (earlier.size() != Ports.of(now).size()) {
            return List.of();
        }
        return IntStream.range(0, earlier.size()).filter(at -> earlier.get(at).through().filter(id -> !left.contains(id)).isPresent())
                .boxed()
                .toList();
    }

    /// A scenario or an accepted risk names a port by its number, which would then mean another port.
    private static boolean isNumbered(Design design, Element element) {
        Pattern port = Pattern.compile("(?<![\\w.-])" + Pattern.quote(element.name()) + "/port\\d");
        return Components.contains(List.of(design.scenarios(), design.settings().waivers()),
                value -> value instanceof String text && port.matcher(text).find());
    }

    /// The address of a bond moves to its remaining port.
    private static Element without(Element element, List<Integer> loose) {
        List<Port> ports = Ports.of(element);
        List<Port> rest = new ArrayList<>(IntStream.range(0, ports.size()).filter(at -> !loose.contains(at)).mapToObj(ports::get).toList());
        for (Port gone : loose.stream().map(ports::get).filter(port -> port.address().isPresent()).toList()) {
            List<Port> partners = rest.stream().filter(port -> port.network().equals(gone.network())).toList();
            if (!partners.isEmpty() && partners.stream().allMatch(port -> port.address().isEmpty())) {
                Port heir = partners.getFirst();
                rest.set(rest.indexOf(heir), new Port(heir.network(), heir.through(), gone.address()));
            }
        }
        return Ports.with(element, rest);
    }

    private static Set<ElementId> networks(Element element) {
        return Ports.of(element).stream().map(Port::network).collect(Collectors.toSet());
    }

    /// A network that has lost its last pair of ports must not count as bonded.
    private static Design withoutBonds(Design before, Design after) {
        return Edit.put("", after.topology().all(Network.class).filter(each -> each.bonded() && hasPair(before, each) && !hasPair(after,
                each))
                .map(each -> Components.with(each, "bonded", false)).toList()).apply(after);
    }

    private static boolean hasPair(Design design, Network network) {
        return design.topology().elements().stream().anyMatch(element -> Ports.on(element, network.id()).size() > 1);
    }
}
