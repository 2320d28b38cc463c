package org.quorate.compose.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Resources;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.Clone;
import org.quorate.model.ConstraintNames;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.ByRules;
import org.quorate.model.LocationConstraint.Named;
import org.quorate.model.LocationConstraint.OnNode;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.eligibility.Admission;

/// Where a resource should run, as location constraints that a drop states or changes.
public final class Location {

    /// strong enough to be seen, weak enough to leave recovery free
    public static final Score PREFERENCE = Score.of(100);
    private static final String EXCLUSIVE = "exclusive";
    private static final String STICKINESS = "resource-stickiness";
    private static final CibRule ON_CLUSTER_NODES = new CibRule(Optional.empty(), Optional.of(Score.MINUS_INFINITY.text()), Optional.empty(),
            Optional.empty(), Optional.empty(), List.of(CibRule.NodeExpression.of("#kind", "ne", "cluster")));

    private final Draft draft;
    private final String resource;
    private final Fresh fresh;

    /// @param resource the name of a resource that stands in no other
    public Location(Draft draft, String resource, Fresh fresh) {
        this.draft = draft;
        this.resource = resource;
        this.fresh = fresh;
    }

    /// What a drop on a node may mean, the likeliest first.
    ///
    /// @param shown who moves, as the user sees it
    public List<Offer> on(String shown, Node node, ElementId shows) {
        Optional<FurtherNode> list = draft.facts().resources().find(resource).map(each -> new FurtherNode(draft, each, node))
                .filter(FurtherNode::hasList);
        if (list.isPresent()) {
            return list.get().dropOffers(shown, shows);
        }
        Offer prefers = preferring(shown, node.name(), shows);
        Offer confined = confining(shown, node.name(), shows);
        if (!node.isClusterNode()) {
            return Stream.concat(withFailover(shown, node, shows).stream(), Stream.of(confined, prefers).map(this::released)).toList();
        }
        return mayStray() ? List.of(prefers.and("stay on cluster nodes", Edit.put("", onClusterNodes())), confined, prefers)
                : List.of(prefers, confined);
    }

    /// A guest node moves with its services, but a remote node does not. Its service gets a second node, if possible another remote node.
    private Optional<Offer> withFailover(String shown, Node node, ElementId shows) {
        Optional<Resource> free = draft.facts().resources().find(resource).filter(each -> node.kind() == Node.Kind.REMOTE && isFree(each));
        if (free.isEmpty()) {
            return Optional.empty();
        }
        Edit listed = released(stating("Prefer " + node.name() + " for " + shown, "", new OnNode(node.name(), PREFERENCE),
                Optional.of(EXCLUSIVE), shows)).edit();
        Admission admission = new Admission(draft.next(listed.apply(draft.design())).facts(), free.get());
        return Stream.of(Node.Kind.REMOTE, Node.Kind.CLUSTER).flatMap(kind -> admission.failoverNodes(node, kind))
                .filter(other -> admission.bans(List.of(other)).isEmpty()).findFirst()
                .flatMap(other -> admission.adding(List.of(other)).map(adding -> new Offer(
                        List.of(shown + " will prefer " + node.name(), "can fail over to " + other.name()), listed.then(adding), List.of(shows))));
    }

    /// Whether it fails over on its own, and the user has not yet restricted it to a node that stays in place.
    private boolean isFree(Resource placed) {
        Resources resources = draft.facts().resources();
        boolean isColocated = draft.facts().colocations().all().stream()
                .anyMatch(each -> resources.isIn(each.resource(), placed) || resources.isIn(each.with(), placed));
        boolean isConfined = stated().stream().anyMatch(location -> location.discovery().equals(Optional.of(EXCLUSIVE))
                && location.place() instanceof OnNode on && !isGuest(on.node()));
        return !(placed instanceof Clone || placed instanceof Bundle) && !isColocated && !isConfined;
    }

    private boolean isGuest(String node) {
        return draft.facts().nodes().find(node).filter(each -> each.kind() == Node.Kind.GUEST).isPresent();
    }

    /// Without stickiness, Pacemaker moves a new resource back to the node that it prefers, and a VM whenever the balance changes.
    public static Primitive sticky(Draft draft, Primitive created) {
        return NvSet.names(draft.cluster().resourceDefaults(), STICKINESS) ? created
                : created.withMetaAttributes(NvSet.with(created.metaAttributes(), STICKINESS, Optional.of(Value.of(PREFERENCE.text()))));
    }

    /// Whether remote or guest nodes would take it when the node that it prefers fails, and nothing says that they should.
    private boolean mayStray() {
        Optional<Resource> present = draft.facts().resources().find(resource);
        boolean settled = present.filter(each -> each instanceof Clone || draft.facts().resources().primitives(each)
                .anyMatch(primitive -> draft.facts().runsOnClusterNodesOnly(primitive) || primitive.machine().isPresent())).isPresent();
        boolean ruled = present.stream().flatMap(each -> draft.facts().locations().of(each).stream())
                .anyMatch(location -> location.place() instanceof ByRules);
        boolean wanted = stated().stream().skip(1).filter(location -> location.discovery().isEmpty())
                .anyMatch(location -> location.place() instanceof OnNode on
                        && draft.facts().nodes().find(on.node()).filter(node -> !node.isClusterNode()).isPresent());
        return !settled && !ruled && !wanted && draft.facts().locations().isSymmetric()
                && draft.facts().nodes().all().stream().anyMatch(node -> !node.isClusterNode());
    }

    /// An offer that puts it on a remote or guest node, without the rule that keeps it on cluster nodes.
    Offer released(Offer offer) {
        return keeping().isEmpty() ? offer : offer.and("no longer be restricted to cluster nodes", Edit.remove("", keeping()));
    }

    /// The constraints that keep it or a member of it on cluster nodes and say nothing else. The VM of a guest node needs its own.
    public List<ElementId> keeping() {
        Resources resources = draft.facts().resources();
        return resources.find(resource).filter(each -> resources.primitives(each).allMatch(primitive -> primitive.guestNode().isEmpty())).stream()
                .flatMap(each -> draft.facts().locations().of(each).stream().filter(location -> location.role().isEmpty()
                        && location.subject() instanceof Named(String name) && resources.isIn(name, each)
                        && draft.find(location.id(), LocationConstraint.class).equals(Optional.of(location))))
                .filter(location -> location.place() instanceof ByRules(List<CibRule> rules) && rules.size() == 1
                        && rules.getFirst().score().equals(ON_CLUSTER_NODES.score())
                        && rules.getFirst().expressions().equals(ON_CLUSTER_NODES.expressions()))
                .map(LocationConstraint::id).toList();
    }

    private Offer preferring(String shown, String node, ElementId shows) {
        String rival = stated().stream().skip(1).filter(other -> other.discovery().isEmpty() && score(other) > PREFERENCE.orZero())
                .flatMap(other -> other.place() instanceof OnNode on && !on.node().equals(node) ? Stream.of(on) : Stream.empty()).findFirst()
                .map(on -> ", but less than " + on.node() + " (score " + on.score().text() + ")").orElse("");
        return stating("Prefer " + node + " for " + shown, shown + " will prefer " + node + " (score " + PREFERENCE.text() + ")" + rival,
                new OnNode(node, PREFERENCE), Optional.empty(), shows);
    }

    /// A mere preference would let a service start on a hypervisor as well.
    private Offer confining(String shown, String node, ElementId shows) {
        return stating("Restrict " + shown + " to " + node, shown + " will run only on " + node, new OnNode(node, Score.INFINITY),
                Optional.of(EXCLUSIVE), shows);
    }

    public Offer avoiding(String shown, String node, ElementId shows) {
        List<ElementId> contrary = onNode(node).map(LocationConstraint::id).toList();
        LocationConstraint ban = fresh(new OnNode(node, Score.MINUS_INFINITY), Optional.empty());
        String label = "Ban " + shown + " from " + node;
        return new Offer(shown + " will never run on " + node, replaced(label, contrary, ban), List.of(shows));
    }

    /// Takes away what confines it to other nodes or bans it from one.
    public Edit freeing(Node node) {
        return Edit.remove("", Stream.concat(mine().filter(location -> location.discovery().equals(Optional.of(EXCLUSIVE))),
                onNode(node.name()).filter(location -> score(location) < 0)).map(LocationConstraint::id).distinct().toList())
                .then(Edit.remove("", node.isClusterNode() ? List.of() : keeping()));
    }

    /// The rule that keeps a resource on cluster nodes: without it the scheduler may start it on a remote node.
    public LocationConstraint onClusterNodes() {
        String name = fresh.wanted(ConstraintNames.location(resource));
        return constraint(name, new ByRules(List.of(ON_CLUSTER_NODES)), Optional.of("never"));
    }

    /// A new preference, for a resource that has none yet.
    public LocationConstraint preference(String node) {
        return fresh(new OnNode(node, PREFERENCE), Optional.empty());
    }

    /// Adds to the score of the preference for a node, or creates one with that score.
    public LocationConstraint raised(String node, int gain) {
        Optional<LocationConstraint> present = onNode(node).filter(each -> score(each) >= 0).max(Comparator.comparingInt(Location::score));
        OnNode place = new OnNode(node, Score.of(Score.add(present.map(Location::score).orElse(0), gain)));
        return present.map(old -> changed(old, place, old.discovery())).orElseGet(() -> fresh(place, Optional.empty()));
    }

    /// A new constraint for one of the only nodes on which the resource may run.
    public LocationConstraint exclusive(String node) {
        return fresh(new OnNode(node, PREFERENCE), Optional.of(EXCLUSIVE));
    }

    /// The constraint by whose rule the resource may never run on such a node, and that no drop takes away.
    public Optional<LocationConstraint> ruledOut(Node node) {
        boolean wouldNest = node.kind() == Node.Kind.GUEST && draft.facts().resources().find(resource).stream()
                .flatMap(draft.facts().resources()::primitives).anyMatch(primitive -> primitive.machine().isPresent());
        List<ElementId> removable = wouldNest ? List.of() : keeping();
        return mine().filter(location -> !removable.contains(location.id()) && location.place() instanceof ByRules(List<CibRule> rules)
                && rules.stream().anyMatch(rule -> rulesOut(rule, node))).findFirst();
    }

    private boolean rulesOut(CibRule rule, Node node) {
        boolean ban = rule.score().map(Score::new).flatMap(Score::value).filter(value -> value <= -Score.LIMIT).isPresent();
        return ban && rule.attributes().anyMatch("#kind"::equals)
                && draft.facts().preferences().matching(rule).containsAll(draft.facts().nodes().of(node.kind()).toList());
    }

    /// changes the strongest statement that there is, and takes away those that it contradicts or doubles
    private Offer stating(String label, String effect, OnNode place, Optional<String> discovery, ElementId shows) {
        List<LocationConstraint> stated = stated();
        LocationConstraint statement = stated.isEmpty() ? fresh(place, discovery) : changed(stated.getFirst(), place, discovery);
        List<ElementId> gone = new ArrayList<>(onNode(place.node()).map(LocationConstraint::id).toList());
        stated.stream().skip(1).filter(other -> discovery.isEmpty() ? other.discovery().isPresent() : other.discovery().equals(discovery)).map(LocationConstraint::id).forEach(gone::add);
        gone.remove(statement.id());
        return new Offer(effect, replaced(label, gone, statement), List.of(shows));
    }

    /// the strongest first
    private List<LocationConstraint> stated() {
        return mine().filter(location -> score(location) > 0).sorted(Comparator.comparingInt(Location::score).reversed()).toList();
    }

    private static Edit replaced(String label, List<ElementId> gone, LocationConstraint statement) {
        return gone.isEmpty() ? Edit.put(label, statement)
                : Edit.remove(label, gone).then(Edit.put(label, statement));
    }

    private LocationConstraint changed(LocationConstraint old, OnNode place, Optional<String> discovery) {
        boolean generated = old.place() instanceof OnNode before && old.name().equals(generatedName(before));
        String name = generated && !generatedName(place).equals(old.name()) ? fresh.wanted(generatedName(place)) : old.name();
        return new LocationConstraint(old.id(), name, old.subject(), old.role(), place, discovery, old.foreign());
    }

    private LocationConstraint fresh(OnNode place, Optional<String> discovery) {
        return constraint(fresh.wanted(generatedName(place)), place, discovery);
    }

    private LocationConstraint constraint(String name, LocationConstraint.Place place, Optional<String> discovery) {
        return new LocationConstraint(fresh.id(LocationConstraint.class, name), name, new Named(resource), Optional.empty(), place, discovery, Foreign.NONE);
    }

    private String generatedName(OnNode place) {
        return ConstraintNames.location(resource, place);
    }

    private Stream<LocationConstraint> mine() {
        return draft.all(LocationConstraint.class).filter(location -> location.role().isEmpty() && location.subject().equals(new Named(resource)));
    }

    public Stream<LocationConstraint> onNode(String node) {
        return mine().filter(location -> location.place() instanceof OnNode on && on.node().equals(node));
    }

    /// A constraint with rules counts as 0.
    public static int score(LocationConstraint location) {
        return location.place() instanceof OnNode on ? on.score().orZero() : 0;
    }
}
