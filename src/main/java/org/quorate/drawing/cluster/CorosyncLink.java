package org.quorate.drawing.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;

/// One corosync link with the members that use it.
///
/// @param number empty if the design specifies no link
/// @param broken the members at which the link does not work
public record CorosyncLink(Optional<Integer> number, Optional<Network> network, List<String> switches, List<Node> members,
        Set<Node> broken) {

    /// Returns at least one link.
    static List<CorosyncLink> of(Facts facts, Optional<Outage> outage) {
        List<CorosyncLink> links = IntStream.range(0, Links.of(facts).count()).mapToObj(number -> of(facts, number, outage))
                .filter(link -> !link.members().isEmpty()).toList();
        return links.isEmpty()
                ? List.of(new CorosyncLink(Optional.empty(), Optional.empty(), List.of(), facts.nodes().clusterNodes(), Set.of()))
                : links;
    }

    private static CorosyncLink of(Facts facts, int number, Optional<Outage> outage) {
        Optional<ElementId> network = Links.of(facts).network(number);
        List<Node> members = facts.nodes().clusterNodes().stream().filter(node -> uses(facts, node, number)).toList();
        List<String> switches = members.stream().flatMap(node -> Links.of(facts).plugged(node.machine()).stream())
                .flatMap(machine -> machine.ports().stream()).filter(port -> network.equals(Optional.of(port.network())))
                .flatMap(port -> facts.topology().find(port.through(), Element.class).stream()).map(Element::name).distinct().toList();
        return new CorosyncLink(Optional.of(number), facts.topology().find(network, Network.class), switches, members,
                members.stream()
                        .filter(node -> outage.filter(now -> !now.works(node) || !Links.of(facts).works(node, number, now)).isPresent())
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /// A node without addresses is reached by its name, or through the link's network.
    private static boolean uses(Facts facts, Node node, int number) {
        List<String> addresses = facts.topology().find(node.element(), ClusterNode.class).map(ClusterNode::addresses).orElse(List.of());
        return addresses.isEmpty() ? number == 0 || Links.of(facts).network(number).isPresent()
                : number < addresses.size() && !addresses.get(number).isEmpty();
    }

    String name() {
        return number.map(each -> "Link " + each).orElse("Links");
    }

    String detail() {
        return network.map(each -> each.subnet().orElse(each.name())).orElse(number.isEmpty() ? "Unknown" : "");
    }

    /// Returns the network, or else the members that specify the link's addresses.
    List<ElementId> ids(List<Node> ends) {
        return network.map(each -> List.of(each.id())).orElseGet(() -> ends.stream().map(Node::element).toList());
    }
}
