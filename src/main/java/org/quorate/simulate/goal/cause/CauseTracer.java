package org.quorate.simulate.goal.cause;

import static org.quorate.simulate.goal.search.Conditions.listed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Actions;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.FenceFailure;
import org.quorate.analysis.Flow;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.analysis.SlowOperations;
import org.quorate.analysis.faults.KnownFaults;
import org.quorate.model.Element;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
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
import org.quorate.simulate.sweep.ServiceEffect;
import org.quorate.simulate.sweep.TwoWriters;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingReason;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceResult;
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
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.text.Count;

/// Follows the reasons in an outcome from a service to their cause.
final class CauseTracer {

    private final WhatIf whatIf;
    private final Facts facts;
    private final GoalTrial trial;
    private final Outcome outcome;
    private final Outage outage;
    private final ChainBuilder chain;
    private final Set<String> visited = new HashSet<>();

    CauseTracer(WhatIf whatIf, GoalTrial trial, Outcome outcome) {
        this.whatIf = whatIf;
        this.trial = trial;
        facts = whatIf.facts();
        this.outcome = outcome;
        outage = outcome.after().outage(facts);
        chain = new ChainBuilder(whatIf, outage, trial.failure());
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
        return chain.end(Kind.RESOURCE, List.of(trial.effect().state().name()), Phrase.of(cause, amount));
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
            return trial.effect().downtime().filter(_ -> !countsInstances).map(time -> slow(service, time))
                    .orElseGet(() -> fewerInstances(service));
        }
        ServiceResult result =
                ImpactStage.after(whatIf, outcome).stream().filter(each -> each.name().equals(service.name())).findFirst().orElseThrow();
        if (trial.effect().state() == ServiceEffect.State.BROKEN) {
            Optional<Unavailable> simulated = result.cause().filter(cause -> cause.kind() == Unavailable.Kind.FAULT);
            return simulated.map(cause -> fault(needing(service, cause.origin()), "does not work", cause.reason()))
                    .orElseGet(() -> fault(service, "does not work", trial.effect().doubt().orElseThrow().replaceFirst("\\.$", "")));
        }
        Optional<String> failed = result.cause().filter(cause -> cause.kind() == Unavailable.Kind.DEPENDENCY).map(Unavailable::origin);
        if (failed.isPresent()) {
            return stopped(needing(service, facts.resources().outermost(resource(failed.get())).name()), failed.get());
        }
        return switch (result.state()) {
            case UNAVAILABLE -> withoutPath(needing(service, result.cause().map(Unavailable::origin).orElse(service.name())))
                    .orElseGet(() -> waiting(service));
            case HANGING, UNPROMOTED -> waiting(service);
            default -> stopped(service, result.isDown() ? result.down().getFirst() : result.unit().members().getFirst());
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
                && (each.isFenceDevice() || each.isRemoteConnection());
        return !isInternal && (fate.turn() == Turn.MOVED || fate.isPromotedAnew());
    }

    private boolean isNeededBy(Resource service, Fate fate) {
        return facts.resources().find(owner(fate)).orElse(null) instanceof Primitive source
                && DataRisks.needs(facts, outcome.after(), service, source);
    }

    /// Ends the chain if one of some objects waits for itself after a cold start.
    private Optional<CauseChain> inCircle(Stream<String> suspects) {
        List<String> waiting = outcome.warnings().stream()
                .flatMap(each -> each instanceof Warning.StartCircle circle ? circle.names().stream() : Stream.empty()).toList();
        List<String> names = suspects.filter(waiting::contains).toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String text = Count.form(names.size(), "needs", "need") + " a VM or storage that the cluster starts only afterwards";
        chain.add(listed(names), text, Optional.empty());
        return Optional.of(chain.end(Kind.START_CIRCLE, names, Phrase.of("%s %s", listed(names), text)));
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
            return withoutQuorum(user);
        }
        boolean isConnection = origin instanceof Primitive primitive && primitive.isRemoteConnection();
        return switch (reason) {
            case FateReason.MayStillRun _, FateReason.StartsWait _ when unfenced().isPresent() -> withoutFencing(user);
            case FateReason.Unplaced(Reason why) when (why == Reason.FENCING || why == Reason.UNFENCED) && unfenced().isPresent() ->
                    withoutFencing(user);
            default -> Optional.of(user).filter(_ -> isConnection && !origin.equals(user)).flatMap(this::withoutNode)
                    .orElseGet(() -> unplaced(needing(user, origin.name()), reason));
        };
    }

    private CauseChain unplaced(Resource resource, FateReason reason) {
        Optional<CauseChain> circle = inCircle(facts.resources().primitives(resource).map(Primitive::name));
        if (circle.isPresent()) {
            return circle.get();
        }
        boolean isCut = fates(resource).flatMap(fate -> fate.reason().stream()).anyMatch(FateReason.NoPath.class::isInstance);
        Optional<CauseChain> cut = isCut || reason instanceof FateReason.MachineDead ? withoutPath(resource) : Optional.empty();
        Optional<CauseChain> known = cut.or(() -> isCut ? withoutPing(resource) : Optional.empty())
                .or(() -> isCut ? failingStart(resource) : Optional.empty()).or(() -> withoutNode(resource));
        return known.or(() -> withoutPromoted(resource)).orElseGet(() -> {
            chain.add(resource, "cannot run: " + reason.text());
            boolean isShared = reason.equals(new FateReason.Unplaced(Reason.CAPACITY));
            return chain.end(Kind.RESOURCE, isShared ? List.of(reason.word()) : List.of(resource.name(), reason.word()),
                    Phrase.of("%s cannot run: %s", resource.name(), reason.text()));
        });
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
        return cuts(Flow.Purpose.CONNECTIVITY_TEST).stream().findFirst().flatMap(cut -> withoutPath(needing(resource, cut.user())));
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

    private List<CutFlow> cuts(Flow.Purpose purpose) {
        return outcome.cutFlows(facts).stream().filter(cut -> cut.route().flow().purpose() == purpose).toList();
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
                Phrase.of("%s can run only on %s", resource.name(), listed(names)), machines(eligible.stream()))));
    }

    private Optional<CauseChain> withoutPromoted(Resource user) {
        Resource outermost = facts.resources().outermost(user);
        return Stream.concat(Stream.of(outermost), facts.colocations().followed(outermost).stream())
                .flatMap(each -> facts.colocations().bonds(each).stream())
                .filter(bond -> bond.together() && bond.constraint().withRole().filter(Actions::isPromoted).isPresent())
                .flatMap(bond -> banned(user, bond.with()).or(() -> refused(user, bond.with())).stream()).findFirst();
    }

    /// Explains a resource that needs a promoted instance, where the agent promotes none.
    private Optional<CauseChain> refused(Resource user, Resource promotable) {
        Optional<Warning> refusal = outcome.warnings().stream().filter(each -> each.danger() == Warning.Danger.NO_PRIMARY
                && each instanceof Warning.Replicas own && facts.resources().isIn(own.resource(), promotable)).findFirst();
        return refusal.map(CauseTracer::phrase).map(cause -> {
            chain.add(user, "needs the promoted instance of " + promotable.name());
            chain.add("Replicas", cause.clause(), Optional.empty());
            return chain.end(Kind.RESOURCE, List.of(promotable.name()), cause);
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

    private static List<Part> machines(Stream<Node> nodes) {
        return nodes.map(node -> Part.of(node.machine().orElse(node.element()))).toList();
    }

    private CauseChain withoutQuorum(Resource user) {
        PartitionOutcome largest = outcome.partitions().stream().max(Comparator.comparingInt(PartitionOutcome::votes)).orElse(null);
        if (largest == null) {
            List<Node> all = facts.nodes().clusterNodes();
            chain.add(user, "needs a running cluster node");
            return inCircle(all.stream().map(Node::name)).orElseGet(() -> chain.end(Kind.NODES, all.stream().map(Node::name).toList(),
                    Phrase.of("all cluster nodes are down"), machines(all.stream())));
        }
        chain.add(user, "needs a partition with quorum");
        Optional<CauseChain> atStart = inCircle(Stream.concat(facts.nodes().clusterNodes().stream().map(Node::name),
                facts.topology().quorumDevice().stream().map(Element::name))).or(this::waitingForAll);
        if (atStart.isPresent()) {
            return atStart.get();
        }
        List<CutFlow> disks = cuts(Flow.Purpose.SBD);
        if (!disks.isEmpty() && largest.quorate()) {
            chain.add("SBD", "resets the nodes that lose their disks", Optional.empty());
            return chain.endWithCut(disks);
        }
        String votes = largest.quorate() ? "the remaining nodes are fenced"
                : "%s, %d required".formatted(Count.of(largest.votes(), "vote"), largest.quorum());
        chain.add("Quorum", "is lost: " + votes, Optional.empty());
        List<CutFlow> links = cuts(Flow.Purpose.MEMBERSHIP);
        if (outcome.partitions().size() > 1 && !links.isEmpty()) {
            return chain.endWithCut(links);
        }
        List<Part> voters = new ArrayList<>(machines(facts.nodes().clusterNodes().stream()));
        Optional<QuorumDevice> device = facts.topology().quorumDevice().filter(_ -> !cuts(Flow.Purpose.QUORUM_DEVICE).isEmpty());
        device.ifPresent(lost -> {
            chain.add(lost, outage.works(lost.id()) ? "is unreachable and gives no vote" : "is down and gives no vote");
            voters.add(Part.of(lost.id()));
        });
        String with = device.map(lost -> " together with the vote of " + lost.name() + addressOwner(lost)).orElse("");
        return chain.end(Kind.QUORUM, device.map(Element::name).stream().toList(), Phrase.of("quorum is lost%s (%s)", with, votes), voters);
    }

    private Optional<CauseChain> waitingForAll() {
        if (!Event.ColdStart.isAmong(outcome.events()) || !facts.votes().waitForAll()) {
            return Optional.empty();
        }
        boolean isImplied = !facts.topology().cluster().corosync().quorum().containsKey("wait_for_all");
        String option = isImplied ? "two_node" : "wait_for_all";
        chain.add(option, "withholds quorum until all cluster nodes have started", Optional.empty());
        return Optional.of(chain.end(Kind.WAIT_FOR_ALL, List.of(option),
                Phrase.of("with %s, there is no quorum until all cluster nodes have started", option)));
    }

    /// Explains why a quorum device is down although its `place` works.
    private String addressOwner(QuorumDevice device) {
        return device.place().filter(outage::works).flatMap(_ -> facts.endpoints().place(device)).filter(owner -> !outage.works(owner))
                .flatMap(facts.topology()::find).map(owner -> ", whose address belongs to " + owner.name()).orElse("");
    }

    private Optional<FencingOutcome> unfenced() {
        return outcome.fenced().stream().filter(each -> !each.possible() && !(each.reason() instanceof FencingReason.Behind)).findFirst();
    }

    /// Nodes whose devices fail in the same way share a root.
    private CauseChain withoutFencing(Resource user) {
        FencingOutcome fencing = unfenced().orElseThrow();
        chain.add(user, "waits until %s is fenced".formatted(fencing.node()));
        chain.add(fencing.node(), "cannot be fenced: " + fencing.why(), Optional.of(fencing.element()));
        List<String> ways = fencing.attempts().stream().flatMap(attempt -> attempt.reason() instanceof FenceFailure.Now now
                ? Stream.concat(Stream.of(now.kind().name()), now.cutBy().stream()) : Stream.of(fencing.node())).toList();
        return chain.end(Kind.FENCING, ways, Phrase.of("%s cannot be fenced (%s)", fencing.node(), fencing.why()),
                machines(facts.nodes().find(fencing.node()).stream()));
    }

    /// Explains a service whose instances run, but hang or are not promoted.
    private CauseChain waiting(Resource service) {
        if (!outcome.isQuorate()) {
            return withoutQuorum(service);
        }
        if (unfenced().isPresent()) {
            return withoutFencing(service);
        }
        return banned(service, service).orElseGet(() -> withoutReplica(service));
    }

    private CauseChain withoutReplica(Resource service) {
        chain.add(service, trial.effect().state().text(1));
        List<CutFlow> replication =
                cuts(Flow.Purpose.REPLICATION).stream().filter(cut -> facts.resources().isIn(cut.user(), service)).toList();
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
        return chain.end(Kind.RESOURCE, List.of(service.name()), cause);
    }

    private static Phrase phrase(Warning warning) {
        return Phrase.of("%s", warning.text().replaceFirst("\\.$", ""));
    }

    private CauseChain twoWriters(Resource service) {
        chain.add(service, trial.effect().state().text(1));
        Optional<Warning> unsafe = outcome.warnings().stream().filter(each -> each.danger() == Warning.Danger.TWICE).findFirst();
        Optional<String> early = fates(service).filter(fate -> TwoWriters.writesBeforeFencing(facts, outcome, fate)).map(Fate::resource)
                .findFirst();
        Phrase cause = unsafe.map(CauseTracer::phrase)
                .or(() -> early.map(name -> Phrase.of("%s does not wait for fencing, because of its requires option", name)))
                .orElseGet(() -> Phrase.of("two nodes can write to the data of %s at the same time", service.name()));
        unsafe.ifPresentOrElse(_ -> chain.add("Fencing", "does not stop the first writer", Optional.empty()),
                () -> early.ifPresent(name -> chain.add(resource(name), "takes over before the failed node is fenced")));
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
                machines(nodes.stream().flatMap(name -> facts.nodes().find(name).stream())));
    }

    private CauseChain slow(Resource service, Downtime downtime) {
        String total = "is down for %d s%s".formatted(downtime.seconds(), downtime.addition());
        chain.add(service, total);
        return longestStep(service, downtime).map(step -> {
            long seconds = Downtime.toSeconds(step.typical() - step.begin());
            String subject = step.kind() == TimelineStep.Kind.DETECTION ? "Detection" : step.lane().title();
            boolean isElection = step.kind() == TimelineStep.Kind.PLAN && Event.ColdStart.isAmong(outcome.events());
            String name = isElection ? "Election of the DC (dc-deadtime)" : "%s (%s)".formatted(subject, step.label());
            String detail = failedDevices(step).map(devices -> "; %s: %s".formatted(devices, step.origin())).orElse("");
            chain.add(name, "is the longest step and takes %d s%s".formatted(seconds, detail), step.elements().stream().findFirst());
            return chain.end(Kind.TIME, List.of(step.kind().name()),
                    Phrase.of("the longest step takes %s s: %s%s", "" + seconds, name, detail));
        }).orElseGet(() -> chain.end(Kind.TIME, List.of(), Phrase.of("%s %s", service.name(), total)));
    }

    /// Names the devices if a step is a fencing that fails.
    private Optional<String> failedDevices(TimelineStep step) {
        if (step.kind() != TimelineStep.Kind.FENCING || step.ending() != TimelineStep.Ending.IN_VAIN) {
            return Optional.empty();
        }
        List<String> devices = outcome.fenced().stream().filter(fencing -> step.elements().contains(fencing.element()))
                .flatMap(fencing -> fencing.attempts().stream()).flatMap(attempt -> attempt.devices().stream()).distinct()
                .map(name -> facts.fencing().device(name).map(CauseTracer::withAgent).orElse(name)).toList();
        return devices.isEmpty() ? Optional.empty() : Optional.of(listed(devices));
    }

    private static String withAgent(FenceDevice device) {
        Optional<String> timeout = device.primitive().parameter("timeout").filter(_ -> device.agent() == FenceAgent.KDUMP);
        return "%s (%s%s)".formatted(device.name(), device.primitive().agent().type(), timeout.map(", timeout="::concat).orElse(""));
    }

    /// Walks back from the end of the downtime through the steps that wait for each other, and so skips parallel recoveries.
    private Optional<TimelineStep> longestStep(Resource service, Downtime downtime) {
        Comparator<TimelineStep> byLength = Comparator.comparingLong(step -> step.typical() - step.begin());
        Comparator<TimelineStep> byEnd = Comparator.comparingLong(TimelineStep::typical)
                .thenComparing(step -> facts.resources().primitives(service).map(Element::id).anyMatch(step.elements()::contains));
        List<TimelineStep> critical = new ArrayList<>();
        long end = downtime.typical();
        for (TimelineStep step : outcome.timeline().stream().sorted(byEnd.thenComparing(byLength).reversed()).toList()) {
            if (step.typical() <= end && step.begin() < step.typical()) {
                critical.add(step);
                end = step.begin();
            }
        }
        return critical.stream().max(byLength);
    }
}
