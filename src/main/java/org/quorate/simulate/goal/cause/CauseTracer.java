package org.quorate.simulate.goal.cause;

import static org.quorate.simulate.goal.search.Conditions.listed;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.explain.RootCause;
import org.quorate.simulate.explain.RootCauses;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.cause.CauseChain.Kind;
import org.quorate.simulate.goal.search.Conditions;
import org.quorate.simulate.goal.search.MissingCapacity;
import org.quorate.simulate.goal.search.Overloads;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.sweep.DataRisks;
import org.quorate.simulate.sweep.TwoWriters;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.placement.Phrase;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.simulate.whatif.reach.CutFlows;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.ReplicaRisk;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Count;

/// Follows the reasons in an outcome from a service to their cause.
final class CauseTracer {

    private final WhatIf whatIf;
    private final Facts facts;
    private final GoalTrial trial;
    private final Outcome outcome;
    private final Outage outage;
    private final ChainBuilder chain;
    private final ClusterCauses cluster;
    private final Set<String> visited = new HashSet<>();

    CauseTracer(WhatIf whatIf, GoalTrial trial, Outcome outcome) {
        this.whatIf = whatIf;
        this.trial = trial;
        facts = whatIf.facts();
        this.outcome = outcome;
        outage = outcome.after().outage(facts);
        chain = new ChainBuilder(whatIf, outage, trial.failure());
        cluster = new ClusterCauses(facts, outcome, chain);
    }

    private CauseChain overloaded(Resource service) {
        Overloads overloads = Overloads.of(facts);
        Optional<MissingCapacity> onAll = overloads.missingCapacity(trial);
        Optional<MissingCapacity> onChosen =
                onAll.isPresent() ? Optional.empty() : overloads.onChosenNode(service, outcome.after().placement());
        Optional<MissingCapacity> room = onAll.or(() -> onChosen);
        chain.add(service, trial.effect().state().text(1));
        room.ifPresent(each -> chain.add(each.node().name(), each.text(), Optional.of(each.node().element())));
        String amount = room.map(each -> " (%s %s)".formatted(each.node().name(), each.text())).orElse("");
        String cause = onChosen.isPresent() ? "Pacemaker has no placement strategy, and chooses a node that lacks capacity%s"
                : "the remaining nodes lack capacity%s, and Pacemaker overloads them";
        return chain.end(onChosen.isPresent() ? Kind.STRATEGY : Kind.CAPACITY, List.of(), Phrase.of(cause, amount));
    }

    /// @param countsInstances whether a service that is up is explained by its lost instances, instead of its downtime
    CauseChain trace(boolean countsInstances) {
        Resource service = resource(trial.service());
        if (trial.effect().state() == ServiceEffect.State.TWO_WRITERS) {
            return twoWriters(service);
        }
        if (trial.effect().state() == ServiceEffect.State.OVERLOADED) {
            return overloaded(service);
        }
        if (!trial.effect().isDown()) {
            return trial.effect().downtime().filter(_ -> !countsInstances)
                    .map(time -> new SlowRecovery(facts, outcome, chain).of(service, time))
                    .orElseGet(() -> fewerInstances(service));
        }
        ImpactStage results = ImpactStage.after(whatIf, outcome);
        Services.Unit unit = results.units().stream().filter(each -> each.name().equals(service.name())).findFirst().orElseThrow();
        Optional<Unavailable> unavailable = results.cause(unit);
        if (trial.effect().state() == ServiceEffect.State.BROKEN) {
            Optional<Unavailable> simulated = unavailable.filter(cause -> cause.kind() == Unavailable.Kind.FAULT);
            return simulated.map(cause -> fault(needing(service, cause.origin()), "does not work", cause.reason()))
                    .orElseGet(() -> fault(service, "does not work", trial.effect().doubt().orElseThrow().replaceFirst("\\.$", "")));
        }
        Optional<String> failed = unavailable.filter(cause -> cause.kind() == Unavailable.Kind.DEPENDENCY).map(Unavailable::origin);
        if (failed.isPresent()) {
            return stopped(needing(service, facts.resources().outermost(resource(failed.get())).name()), failed.get());
        }
        if (unavailable.isPresent()) {
            return withoutPath(needing(service, unavailable.get().origin())).orElseGet(() -> waiting(service));
        }
        return switch (results.effect(unit).state()) {
            case HANGS, UNPROMOTED -> waiting(service);
            case SERVES -> stopped(service, unit.members().getFirst());
            default -> stopped(service, results.downMembers(unit).getFirst());
        };
    }

    CauseChain dataLoss() {
        Resource service = resource(trial.service());
        chain.add(service, "may lose committed data");
        List<Warning.Replicas> losses = outcome.warnings().stream().filter(each -> each.danger() == Warning.Danger.DATA_LOSS)
                .filter(Warning.Replicas.class::isInstance).map(Warning.Replicas.class::cast)
                .filter(each -> resource(each.resource()) instanceof Primitive source
                        && DataRisks.needs(facts, outcome.after(), service, source)).toList();
        Phrase cause = losses.stream().findFirst().map(CauseTracer::phrase)
                .orElseGet(() -> Phrase.of("a replica that may lack commits is promoted"));
        chain.add("Replicas", cause.clause(), Optional.empty());
        return chain.end(Kind.DATA_LOSS, losses.stream().limit(1).map(Warning.Replicas::resource).toList(), cause);
    }

    /// Explains the second outage. The outcome is that of the return.
    CauseChain failback() {
        Resource service = resource(trial.service());
        trial.effect().downtime()
                .ifPresent(total -> chain.add(service, "is down for %d s in total%s".formatted(total.seconds(), total.addition())));
        List<Fate> moving = outcome.fates().stream().filter(this::movesBack).toList();
        Optional<String> ordering = fates(service).flatMap(fate -> fate.reason().stream())
                .filter(FateReason.NeededStartsAnew.class::isInstance).map(FateReason.NeededStartsAnew.class::cast).findFirst()
                .map(first -> "%s is ordered after %s, which starts".formatted(service.name(), first.resource()));
        Optional<Fate> mover = moving.stream().filter(fate -> facts.resources().isIn(owner(fate), service)).findFirst()
                .or(() -> moving.stream().filter(fate -> isNeededBy(service, fate)).findFirst())
                .or(() -> moving.stream().filter(_ -> ordering.isEmpty()).findFirst());
        Resource moved = mover.flatMap(fate -> facts.resources().find(owner(fate))).map(facts.resources()::outermost).orElse(service);
        String action = mover.map(fate -> (fate.turn() == Turn.MOVED ? "moves to " : "is promoted on ") + fate.to().orElseThrow())
                .orElse("restarts");
        String time = trial.effect().comeback().secondOutage().map(each -> " of %d s".formatted(each.seconds())).orElse("");
        String detail = timeout().or(() -> ordering.filter(_ -> mover.isEmpty())).map(": "::concat).orElse("");
        String text = "%s after the return, which causes a second outage%s%s".formatted(action, time, detail);
        chain.add(moved, text);
        return chain.end(mover.isPresent() ? Kind.FAILBACK : Kind.RESTART, List.of(), Phrase.of("%s %s", moved.name(), text));
    }

    /// Describes the first operation that times out, and the fencing that follows.
    private Optional<String> timeout() {
        for (Fate fate : outcome.fates()) {
            if (fate.reason().orElse(null) instanceof FateReason.TimedOut(String operation, String comparison)) {
                Optional<String> fenced = fate.from().filter(node -> outcome.fenced().stream().anyMatch(each -> each.node().equals(node)));
                String consequence = fenced.map(", so Pacemaker fences "::concat).orElse("");
                return Optional.of("the %s of %s %s%s".formatted(operation, fate.resource(), comparison, consequence));
            }
        }
        return Optional.empty();
    }

    private boolean movesBack(Fate fate) {
        boolean isInternal = facts.resources().find(owner(fate)).orElse(null) instanceof Primitive each
                && (facts.isFenceDevice(each) || facts.isRemoteConnection(each));
        return !isInternal && (fate.turn() == Turn.MOVED || fate.isPromotedAnew());
    }

    private boolean isNeededBy(Resource service, Fate fate) {
        return facts.resources().find(owner(fate)).orElse(null) instanceof Primitive source
                && DataRisks.needs(facts, outcome.after(), service, source);
    }

    private Resource resource(String name) {
        return facts.resources().find(name).orElseThrow();
    }

    private String owner(Fate fate) {
        return outcome.decision().problem().configured(fate.instance());
    }

    private Stream<Fate> fates(Resource resource) {
        return outcome.fates().stream().filter(fate -> facts.resources().isIn(owner(fate), resource));
    }

    /// Links a resource to one that it needs, and returns the latter.
    private Resource needing(Resource user, String name) {
        Resource needed = resource(name);
        if (!needed.equals(user)) {
            boolean isVm = needed instanceof Primitive primitive && primitive.guestNode().isPresent();
            chain.add(user, (isVm ? "needs the VM " : "needs ") + name);
        }
        return needed;
    }

    private CauseChain stopped(Resource user, String member) {
        visited.add(user.name());
        Optional<RootCause> root = RootCauses.after(facts, outcome).behind(member);
        Resource origin = root.map(RootCause::resource).orElse(user);
        Optional<FateReason> own = fates(origin).filter(fate -> fate.to().isEmpty()).flatMap(fate -> fate.reason().stream()).findFirst();
        FateReason reason = root.map(RootCause::reason).or(() -> own).orElseGet(FateReason.NowhereLeft::new);
        if (outcome.partitions().stream().noneMatch(PartitionOutcome::acts)) {
            return cluster.withoutQuorum(Optional.of(user));
        }
        boolean isConnection = origin instanceof Primitive primitive && facts.isRemoteConnection(primitive);
        return switch (reason) {
            case FateReason.MayStillRun _, FateReason.StartsWait _ when cluster.unfenced().isPresent() -> withoutFencing(user);
            case FateReason.Unplaced(Reason why) when (why == Reason.FENCING || why == Reason.UNFENCED) && cluster.unfenced().isPresent() ->
                    withoutFencing(user);
            default -> Optional.of(user).filter(_ -> isConnection && !origin.equals(user)).flatMap(this::withoutNode)
                    .orElseGet(() -> unplaced(needing(user, origin.name()), reason));
        };
    }

    private CauseChain unplaced(Resource resource, FateReason reason) {
        Optional<CauseChain> circle = cluster.inCircle(facts.resources().primitives(resource).map(Primitive::name));
        if (circle.isPresent()) {
            return circle.get();
        }
        boolean isCut = fates(resource).flatMap(fate -> fate.reason().stream()).anyMatch(FateReason.NoPath.class::isInstance);
        Optional<CauseChain> cut = isCut || reason instanceof FateReason.MachineDead ? withoutPath(resource) : Optional.empty();
        Optional<CauseChain> known = cut.or(() -> isCut ? withoutPing(resource) : Optional.empty())
                .or(() -> isCut ? failingStart(resource) : Optional.empty()).or(() -> withoutNode(resource));
        return known.or(() -> withoutPromoted(resource)).orElseGet(() -> new StopCauses(facts, outcome, chain).of(resource, reason));
    }

    private Optional<CauseChain> withoutPath(Resource resource) {
        boolean lacksClients = trial.effect().state() == ServiceEffect.State.UNREACHABLE;
        CutFlows flows = new CutFlows(facts, outcome.after());
        facts.resources().primitives(resource).forEach(flows::addEligibleNodes);
        Stream<CutFlow> needed = flows.all().stream().filter(cut -> lacksClients || cut.route().flow().purpose() != Flow.Purpose.CLIENTS);
        return needed.min(Comparator.comparing(cut -> cut.route().flow().purpose())).map(first -> {
            Flow flow = first.route().flow();
            chain.add(needing(resource, first.user()), need(flow));
            return chain.endWithCut(flows.all().stream()
                    .filter(cut -> cut.user().equals(first.user()) && cut.route().flow().purpose() == flow.purpose()).toList());
        });
    }

    private Optional<CauseChain> withoutPing(Resource resource) {
        return cluster.cuts(Flow.Purpose.CONNECTIVITY_TEST).stream().findFirst().flatMap(cut -> withoutPath(needing(resource, cut.user())));
    }

    private static String need(Flow flow) {
        String destinations = listed(ChainBuilder.destinations(flow));
        return switch (flow.purpose()) {
            case STORAGE -> "needs %s on %s".formatted(Conditions.volume(flow), destinations);
            case CLIENTS -> "serves clients at " + flow.destinations().getFirst().address().orElse(destinations);
            case REMOTE_CONNECTION -> "needs its remote connection";
            default -> "must reach " + destinations;
        };
    }

    private Optional<CauseChain> failingStart(Resource resource) {
        KnownFaults faults = KnownFaults.of(facts);
        for (Primitive primitive : facts.resources().primitives(resource).toList()) {
            Optional<String> reason = facts.nodes().all().stream().filter(this::isOnline)
                    .flatMap(node -> faults.startFailure(primitive.name(), node.name()).stream()).findFirst();
            if (reason.isPresent()) {
                return Optional.of(fault(needing(resource, primitive.name()), "cannot start", reason.get()));
            }
        }
        return Optional.empty();
    }

    private CauseChain fault(Resource resource, String effect, String reason) {
        chain.add(resource, effect + ": " + reason);
        return chain.end(Kind.FAULT, List.of(resource.name()), Phrase.of("%s", reason));
    }

    private Optional<CauseChain> withoutNode(Resource resource) {
        List<Node> eligible = facts.nodes().all().stream().filter(node -> facts.locations().allows(resource, node)).toList();
        if (eligible.isEmpty() || eligible.stream().anyMatch(this::isOnline)) {
            return Optional.empty();
        }
        List<String> names = eligible.stream().map(Node::name).toList();
        chain.add(resource, "can run only on " + listed(names));
        Optional<Primitive> provider = eligible.stream().filter(node -> node.kind() == Node.Kind.GUEST || outage.works(node))
                .flatMap(node -> facts.topology().find(node.element(), Primitive.class).stream())
                .filter(each -> !visited.contains(each.name())).findFirst();
        return provider.map(each -> stopped(each, each.name())).or(() -> Optional.of(chain.end(Kind.NODES, names,
                Phrase.of("%s can run only on %s", resource.name(), listed(names)), ClusterCauses.machines(eligible.stream()))));
    }

    private Optional<CauseChain> withoutPromoted(Resource user) {
        Resource outermost = facts.resources().outermost(user);
        return Stream.concat(Stream.of(outermost), facts.colocations().followed(outermost).stream())
                .flatMap(each -> facts.colocations().bonds(each).stream())
                .filter(bond -> bond.together() && bond.constraint().withRole().filter(Actions::isPromoted).isPresent())
                .flatMap(bond -> banned(user, bond.with()).or(() -> refused(user, bond.with())).stream()).findFirst();
    }

    /// A further standby does not help if the agent waits for every replica.
    private static Kind replicaKind(Optional<Warning> warning) {
        return warning.orElse(null) instanceof Warning.Replicas own && own.risk() == ReplicaRisk.WAITS_FOR_REPLICAS
                ? Kind.WAITS_FOR_REPLICAS : Kind.REPLICA;
    }

    /// Explains a resource that needs a promoted instance, where the agent promotes none.
    private Optional<CauseChain> refused(Resource user, Resource promotable) {
        Optional<Warning> refusal = outcome.warnings().stream().filter(each -> each.danger() == Warning.Danger.NO_PRIMARY
                && each instanceof Warning.Replicas own && facts.resources().isIn(own.resource(), promotable)).findFirst();
        return refusal.map(CauseTracer::phrase).map(cause -> {
            chain.add(user, "needs the promoted instance of " + promotable.name());
            chain.add("Replicas", cause.clause(), Optional.empty());
            return chain.end(replicaKind(refusal), List.of(promotable.name()), cause);
        });
    }

    /// Returns empty unless constraints ban the promoted role from each remaining node of a clone by name.
    private Optional<CauseChain> banned(Resource user, Resource clone) {
        List<Node> remaining = facts.locations().allowed(clone).stream().filter(this::isOnline).toList();
        List<List<LocationConstraint>> byNode = remaining.stream()
                .map(node -> facts.locations().promotionBans(clone, node).filter(ban -> ban.rules().isEmpty()).toList()).toList();
        if (byNode.isEmpty() || byNode.stream().anyMatch(List::isEmpty)) {
            return Optional.empty();
        }
        List<String> names = byNode.stream().flatMap(List::stream).map(Element::name).distinct().toList();
        String text = "%s the promotion of %s on %s".formatted(Count.form(names.size(), "prevents", "prevent"), clone.name(),
                listed(remaining.stream().map(Node::name).toList()));
        chain.add(needing(user, clone.name()), "has no promoted instance");
        chain.add(listed(names), text, Optional.of(byNode.getFirst().getFirst().id()));
        return Optional.of(chain.end(Kind.BAN, names,
                Phrase.of("the location %s %s %s", Count.form(names.size(), "constraint", "constraints"), listed(names), text)));
    }

    private boolean isOnline(Node node) {
        return node.isClusterNode() ? outcome.after().up().contains(node.name())
                : facts.topology().find(node.element()).filter(each -> outcome.after().placement().containsKey(each.name())).isPresent();
    }

    private CauseChain withoutFencing(Resource user) {
        FencingOutcome fencing = cluster.unfenced().orElseThrow();
        chain.add(user, "waits until %s is fenced".formatted(fencing.node()));
        return cluster.withoutFencing(fencing);
    }

    /// Explains a service whose instances run, but hang or are not promoted.
    private CauseChain waiting(Resource service) {
        if (!outcome.isQuorate()) {
            return cluster.withoutQuorum(Optional.of(service));
        }
        if (cluster.unfenced().isPresent()) {
            return withoutFencing(service);
        }
        return banned(service, service).orElseGet(() -> withoutReplica(service));
    }

    private CauseChain withoutReplica(Resource service) {
        chain.add(service, trial.effect().state().text(1));
        List<CutFlow> replication =
                cluster.cuts(Flow.Purpose.REPLICATION).stream().filter(cut -> facts.resources().isIn(cut.user(), service)).toList();
        if (!replication.isEmpty()) {
            return chain.endWithCut(replication);
        }
        Optional<Warning> replicas = outcome.warnings().stream()
                .filter(each -> each instanceof Warning.Replicas own && facts.resources().isIn(own.resource(), service)
                        && (own.danger() == Warning.Danger.NO_PRIMARY || own.risk() == ReplicaRisk.COMMITS_WAIT))
                .findFirst();
        Optional<Phrase> timeout = facts.resources().primitives(service)
                .flatMap(each -> SlowOperations.of(facts).timingOut(each.name(), "promote").stream()).findFirst()
                .map(step -> Phrase.of("the promotion of %s %s", service.name(), step.comparison()));
        Phrase cause = timeout.or(() -> replicas.map(CauseTracer::phrase))
                .orElseGet(() -> Phrase.of("no remaining instance of %s can take over", service.name()));
        chain.add("Replicas", cause.clause(), Optional.empty());
        return chain.end(timeout.isPresent() ? Kind.TIMEOUT : replicaKind(replicas), List.of(service.name()), cause);
    }

    static Phrase phrase(Warning warning) {
        return Phrase.of("%s", warning.text().replaceFirst("\\.$", ""));
    }

    private CauseChain twoWriters(Resource service) {
        chain.add(service, trial.effect().state().text(1));
        Optional<Warning> unsafe = outcome.warnings().stream()
                .filter(each -> TwoWriters.by(facts, outcome, each).contains(facts.resources().outermost(service).name())).findFirst();
        if (unsafe.orElse(null) instanceof Warning.StartsBeforeFencing(List<String> writers)) {
            String early = writers.stream().filter(name -> facts.resources().isIn(name, service)).findFirst().orElse(writers.getFirst());
            chain.add(resource(early), "takes over before the failed node is fenced");
            return chain.end(Kind.TWO_WRITERS, List.of(service.name()),
                    Phrase.of("%s does not wait for fencing, because of its requires option", early));
        }
        unsafe.ifPresent(_ -> chain.add("Fencing", "does not stop the first writer", Optional.empty()));
        Phrase cause = unsafe.map(each -> each instanceof Warning.FencingMissed missed ? Phrase.of("%s", missed.reason()) : phrase(each))
                .orElseGet(() -> Phrase.of("two nodes can write to the data of %s at the same time", service.name()));
        return chain.end(Kind.TWO_WRITERS, List.of(unsafe.map(Warning::word).orElse(service.name())), cause);
    }

    private CauseChain fewerInstances(Resource service) {
        Set<String> unavailable = Unavailable.reasons(outcome.unavailable()).keySet();
        List<String> nodes = fates(service).filter(fate -> fate.to().isEmpty() || unavailable.contains(fate.instance()))
                .flatMap(fate -> fate.from().stream()).distinct().toList();
        String remaining = "runs with " + Count.of(trial.effect().instances(), "instance");
        String text = nodes.isEmpty() ? remaining : "%s after losing %s".formatted(remaining, listed(nodes));
        chain.add(service, text);
        return chain.end(Kind.INSTANCES, List.of(service.name()), Phrase.of("%s %s", service.name(), text),
                ClusterCauses.machines(nodes.stream().flatMap(name -> facts.nodes().find(name).stream())));
    }
}
