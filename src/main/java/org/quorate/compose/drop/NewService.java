package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.agents.AdvisedOperations;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.compose.services.AgentPaths;
import org.quorate.compose.services.ColocatedWith;
import org.quorate.compose.services.Location;
import org.quorate.compose.services.ResourceSelection;
import org.quorate.compose.services.ResourceType;
import org.quorate.compose.services.StartsAfter;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Group;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;

/// A service from the palette. Without an agent, as during a drag, it has a stand-in that runs everywhere.
public final class NewService {

    private static final AgentName STAND_IN = AgentName.ocf("pacemaker", "Dummy");

    private final Draft draft;
    private final Fresh fresh;
    private final Primitive service;

    NewService(Draft draft) {
        this(draft, name(draft), draft.agent().orElse(STAND_IN));
    }

    /// `nginx`, then `nginx2`. An address and a service whose agent is not chosen yet are numbered from the start: `ip1`, `service1`.
    private static String name(Draft draft) {
        boolean isAddress = draft.agent().filter(agent -> AgentDescriptions.bundled().describe(agent).byDefault().is(AgentTrait.ADDRESS))
                .isPresent();
        Optional<String> ofAgent = draft.agent().map(agent -> agent.type().toLowerCase(Locale.ROOT).replaceAll("[^a-z].*", ""))
                .filter(letters -> !isAddress && !letters.isEmpty());
        String stem = ofAgent.orElse(isAddress ? "ip" : "service");
        return draft.fresh().next(draft.all(Primitive.class).map(Primitive::name).filter(each -> each.matches(stem + "\\d+")),
                ofAgent.orElse(stem + "1"));
    }

    /// @param name one that is free
    public NewService(Draft draft, String name, AgentName agent) {
        this.draft = draft;
        this.fresh = draft.fresh();
        fresh.reserve(List.of(name));
        this.service = AgentPaths.of(draft.design().topology()).completed(of(fresh.id(Primitive.class, name), name, Optional.of(agent)));
    }

    /// A primitive with the operations that its agent recommends.
    public static Primitive of(ElementId id, String name, Optional<AgentName> agent) {
        return Primitive.of(id, name, agent.orElse(STAND_IN)).withOperationSet(Operations.of(AdvisedOperations.of(agent.orElse(STAND_IN))));
    }

    Primitive primitive() {
        return service;
    }

    static boolean hasStandIn(Primitive primitive) {
        return primitive.agent().equals(STAND_IN);
    }

    /// An agent that needs a clone gets its own, unless it joins a group that is cloned in that way.
    public Verdict on(Optional<Element> onto) {
        ResourceType type = NeededType.of(service);
        Verdict single = asSingle(onto);
        if (type == ResourceType.SINGLE || single.choices().isEmpty()) {
            return single;
        }
        Offer alone = adding(service.name() + " becomes a " + type.title().toLowerCase(Locale.ROOT) + ", which its agent needs");
        Offer cloned = new Offer(alone.effect(), alone.edit().completed(NeededType::complete), alone.shows());
        return onto.flatMap(this::groupAt).filter(group -> ResourceType.of(draft.facts().resources().outermost(group)) == type)
                .map(group -> Verdict.of(into(group), cloned)).orElseGet(() -> Verdict.of(cloned));
    }

    private Optional<Group> groupAt(Element element) {
        return draft.all(Group.class).filter(group -> group.equals(element) || element instanceof Primitive && group.members().contains(element.name()))
                .findFirst();
    }

    private Verdict asSingle(Optional<Element> onto) {
        if (onto.isEmpty()) {
            return Verdict.of(adding(service.name() + " becomes a service; the cluster chooses where it runs"));
        }
        if (onto.get() instanceof Clone clone) {
            return beside(clone, clone);
        }
        if (onto.get() instanceof Group group) {
            return Verdict.of(into(group));
        }
        if (onto.get() instanceof Primitive other && draft.nodeOf(other).isEmpty() && draft.placedWith(other).isPresent()) {
            return beside(other, draft.placedWith(other).orElseThrow());
        }
        return draft.nodeOf(onto.get()).map(this::onNode).orElseGet(() ->
                Verdict.refused("A service must run on a node, not in " + Words.a(draft, onto.get())));
    }

    private Verdict onNode(Node node) {
        Primitive created = node.kind() == Node.Kind.GUEST ? service : Location.sticky(draft, service);
        Edit adding = Edit.put("Add service " + service.name(), created);
        // The choice of a remote node's partner needs facts about the service.
        Draft known = node.kind() == Node.Kind.REMOTE ? draft.next(adding.apply(draft.design())) : draft;
        return new Verdict.Offers(new Location(known, service.name(), fresh).on(service.name(), node, service.id()).stream()
                .map(offer -> new Offer(offer.effect(), adding.then(offer.edit()), offer.shows())).toList());
    }

    /// @param placed the other service, or the outermost resource around it
    private Verdict beside(Resource other, Resource placed) {
        Offer colocation = Linking.colocation(draft, service, placed, Score.INFINITY);
        Offer alone = adding(service.name() + " will run where " + placed.name() + " runs");
        Offer with = new Offer(alone.effect(), alone.edit().then(colocation.edit()), alone.shows());
        if (placed instanceof Clone clone && clone.isPromotable()) {
            return Verdict.of(withPromoted(clone), with);
        }
        if (!placed.equals(other) || other instanceof Clone) {
            return draft.all(Group.class).filter(group -> group.members().contains(other.name())).findFirst()
                    .map(group -> Verdict.of(into(group), with)).orElseGet(() -> Verdict.of(with));
        }
        String name = fresh.wanted(other.name() + "-group");
        Group both = new Group(fresh.id(Group.class, name), name, Optional.empty(), List.of(other.name()), List.of(), List.of(), Foreign.NONE);
        return Verdict.of(with, new Offer(service.name() + " starts after " + other.name() + " in a new group", into(both).edit(), alone.shows()));
    }

    private Offer withPromoted(Clone clone) {
        Offer alone = adding(service.name() + " will run where " + clone.name() + " is promoted");
        ResourceSelection added = new ResourceSelection(draft.next(alone.edit().apply(draft.design())), List.of(service));
        List<String> primary = List.of(clone.name());
        return new Offer(alone.effect(), alone.edit().then(new ColocatedWith(added).add(primary)).then(new StartsAfter(added).add(primary)),
                alone.shows());
    }

    private Offer into(Group group) {
        List<String> members = new ArrayList<>(group.members());
        members.add(service.name());
        Edit edit = Edit.put("Add service " + service.name(), List.of(service, group.withMembers(members)));
        return new Offer(service.name() + " becomes the last member of " + group.name(), edit, List.of(service.id()));
    }

    private Offer adding(String effect) {
        return Offer.adding("Add service " + service.name(), effect, List.of(service));
    }
}
