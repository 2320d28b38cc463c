package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Offers for a link from a resource that already has allowed nodes to a node. No offer replaces the constraint of another node, or allows
/// any node except the linked one.
public final class FurtherNode {

    private static final int NAMED = 3;

    private final Draft draft;
    private final Resource resource;
    private final Node node;
    private final AllowedNodes allowed;

    /// @param resource an outermost resource
    public FurtherNode(Draft draft, Resource resource, Node node) {
        this.draft = draft;
        this.resource = resource;
        this.node = node;
        allowed = new AllowedNodes(new ResourceSelection(draft, List.of(resource)));
    }

    /// Whether the resource has a node that a link must not replace.
    public boolean hasNodes() {
        return !allowed.listed(resource).isEmpty();
    }

    /// Whether the resource has a list of nodes that a drop must keep. A drop moves a single constraint instead.
    boolean hasList() {
        return allowed.rule(resource).isPresent() || (allowed.isRestricted(resource) && allowed.listed(resource).size() > 1);
    }

    /// Allowing the node, then preferring it; only those that change something and let the resource run there.
    ///
    /// @param shown the name of the resource or of its VM
    private List<Offer> offers(String shown, ElementId shows) {
        List<Offer> offers = new ArrayList<>();
        List<String> others = allowed.listed(resource).stream().filter(name -> !name.equals(node.name())).toList();
        if (!allowed.listed(resource).contains(node.name())) {
            Edit edit = allowed.lacks(resource, node.name()) ? allowed.add(List.of(node.name()))
                    : allowed.scoring(resource, node.name(), Score.of(0));
            offers.add(new Offer("%s can also run on %s".formatted(shown, node.name()), edit, List.of(shows)));
        }
        int best = allowed.of(resource).stream().filter(row -> others.contains(allowed.peer(row))).mapToInt(AllowedNodes::weight).max()
                .orElse(Score.LIMIT);
        if (best < Score.LIMIT && allowed.of(resource).stream().noneMatch(row -> AllowedNodes.weight(row) > best)) {
            Score score = Score.of(Math.max(0, best) + Location.PREFERENCE.orZero());
            offers.add(
                    new Offer("%s will prefer %s (score %s) to %s".formatted(shown, node.name(), score.text(), Names.listed(others, NAMED)),
                            allowed.scoring(resource, node.name(), score), List.of(shows)));
        }
        return offers.stream().map(offer -> beyondClusterNodes(offer, others)).filter(this::allowsNode).toList();
    }

    /// The offers of a link. The ban is never the first offer, which a link applies without a question.
    public List<Offer> linkOffers(String shown, ElementId shows) {
        List<Offer> offers = new ArrayList<>(offers(shown, shows));
        if (offers.isEmpty()) {
            offers.add(unchanged(shown, shows));
        }
        if (!allowed.isRestricted(resource) && allowed.listed(resource).contains(node.name())) {
            offers.add(new Offer(shown + " will run only on " + Names.listed(allowed.listed(resource), NAMED), allowed.restrict(true),
                    List.of(shows)));
        }
        offers.add(new Offer(shown + " will never run on " + node.name(), allowed.scoring(resource, node.name(), Score.MINUS_INFINITY),
                List.of(shows)));
        return offers;
    }

    /// A drop asks for the resource to run on the node, so only the strongest offer counts. The last offer replaces the list by this node.
    List<Offer> dropOffers(String shown, ElementId shows) {
        List<ElementId> others = allowed.of(resource).stream()
                .filter(row -> !allowed.peer(row).equals(node.name()) && AllowedNodes.weight(row) > -Score.LIMIT).map(Element::id).toList();
        Edit alone = allowed.completed(allowed.scoring(resource, node.name(), Score.INFINITY).then(Edit.remove("", others)));
        Offer only = new Offer(shown + " will run only on " + node.name(), alone, List.of(shows));
        List<Offer> keeping = offers(shown, shows);
        return List.of(keeping.isEmpty() ? unchanged(shown, shows) : keeping.getLast(), only);
    }

    private Offer unchanged(String shown, ElementId shows) {
        String effect = draft.facts().locations().allows(resource, node) ? shown + " can already run on " + node.name()
                : "Another constraint keeps " + shown + " off " + node.name();
        return new Offer(effect, Edit.of("Keep allowed nodes", design -> design), List.of(shows));
    }

    /// Replaces the rule for cluster nodes by a list of nodes. Only removing the rule would allow all remote and guest nodes.
    private Offer beyondClusterNodes(Offer offer, List<String> others) {
        List<ElementId> rules = new Location(draft, resource.name(), draft.fresh()).keeping();
        if (node.isClusterNode() || rules.isEmpty()
                || others.stream().anyMatch(name -> draft.facts().nodes().find(name).filter(Node::isClusterNode).isEmpty())) {
            return offer;
        }
        Edit edit = offer.edit().then(Edit.remove("", rules)).completed(
                (_, after) -> new AllowedNodes(new ResourceSelection(draft.next(after), List.of(resource))).restrict(true).apply(after));
        List<String> nodes = Stream.concat(others.stream(), Stream.of(node.name())).toList();
        return new Offer(offer.effect() + ", and will run only on " + Names.listed(nodes, NAMED), edit, offer.shows());
    }

    private boolean allowsNode(Offer offer) {
        return Facts.of(offer.edit().apply(draft.design()).topology()).locations().allows(resource, node);
    }
}
