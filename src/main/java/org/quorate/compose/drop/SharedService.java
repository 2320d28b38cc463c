package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Actions;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.services.Location;
import org.quorate.compose.services.ResourceType;
import org.quorate.compose.services.TypeChoice;
import org.quorate.compose.services.TypeConversion;
import org.quorate.model.Clone;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;

/// Creates one new service for several nodes: a resource that fails over between them, a clone or a promotable clone.
public final class SharedService {

    private final Draft draft;
    private final List<String> nodes;
    private final Primitive service;
    private final AgentBehaviour agent;

    private SharedService(Draft draft, List<String> nodes) {
        this.draft = draft;
        this.nodes = nodes;
        service = new NewService(draft).primitive();
        agent = AgentDescriptions.bundled().of(service);
    }

    /// Returns the choices, with the usual one for the agent first; none unless the objects are at least two nodes.
    public static List<Offer> on(Draft draft, List<ElementId> objects) {
        List<String> nodes = objects.stream().flatMap(id -> draft.topology().find(id).flatMap(draft::nodeOf).stream()).map(Node::name)
                .distinct().toList();
        return nodes.size() < 2 || nodes.size() < objects.size() ? List.of() : new SharedService(draft, nodes).offers();
    }

    private List<Offer> offers() {
        Offer single = single();
        List<Offer> offers = new ArrayList<>(List.of(single));
        offers.add(agent.is(AgentTrait.PER_NODE) || agent.is(AgentTrait.WEB) ? 0 : 1, cloned(single, ResourceType.CLONE, "A clone"));
        if (draft.agent().filter(Actions::mayPromote).isPresent()) {
            offers.addFirst(cloned(single, ResourceType.PROMOTABLE, "A promotable clone"));
        }
        return offers;
    }

    private Offer single() {
        List<Element> created = new ArrayList<>(List.of(service));
        Location location = new Location(draft, service.name(), draft.fresh());
        nodes.forEach(node -> created.add(location.exclusive(node)));
        return Offer.adding("Add service " + service.name(), "One resource that fails over between " + listed(), created);
    }

    private Offer cloned(Offer single, ResourceType type, String words) {
        TypeConversion conversion = new TypeConversion(draft.next(single.edit().apply(draft.design())));
        ElementId clone = conversion.convert(service, type);
        Edit limited = Edit.of("", design -> Changes.element(design, clone, Clone.class,
                each -> TypeChoice.withMeta(each, "clone-max", Optional.of(Integer.toString(nodes.size())))));
        return new Offer(words + " on " + listed(), single.edit().then(conversion.edit("")).then(limited), single.shows());
    }

    private String listed() {
        return Names.listed(nodes, 4);
    }
}
