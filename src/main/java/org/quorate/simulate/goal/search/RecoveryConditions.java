package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.interfaces.NodeInterfaces;
import org.quorate.analysis.interfaces.Presence;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.storage.Mirrors;
import org.quorate.analysis.storage.UnknownData;
import org.quorate.analysis.storage.UnknownDisks;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Network;
import org.quorate.model.Numbers;
import org.quorate.model.Primitive;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.sweep.DataRisks;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Finds what a recovery needs from its new node, and the design does not state: disks and data, paths, interfaces and memory.
/// These facts depend on no failed object, so [WorstCases] does not cover them.
record RecoveryConditions(SearchContext context, FailureKind kind) {

    /// @param trials those of the service
    List<Assumption> of(GoalService service, List<GoalTrial> trials) {
        List<GoalTrial> recoveries = trials.stream().filter(trial -> trial.effect().downtime().isPresent()).toList();
        List<Assumption> conditions = interfaces(service, recoveries);
        conditions.addAll(siteLinks(service, trials));
        if (recoveries.isEmpty()) {
            return conditions.stream().distinct().toList();
        }
        for (Primitive resource : needed(service).withUnknownDisks()) {
            if (mustMove(resource, recoveries)) {
                conditions.add(Assumption.condition(MissingFact.VOLUME, resource, kind, "the disks of %s are on shared storage"));
            }
        }
        conditions.addAll(data(service, recoveries));
        for (MissingPort port : facts().keep(MissingPorts.class, this::findMissingPorts).all()) {
            if (needs(service, port.user()) && mustMove(port.user(), recoveries)) {
                String clause = "the storage network " + port.network().name().replace("%", "%%") + " is reachable from %s";
                conditions.add(Assumption.condition(MissingFact.PORTS, port.machine(), kind, clause));
            }
        }
        conditions.addAll(sizes(service));
        return conditions.stream().distinct().toList();
    }

    /// The second site of a pair is the object of its condition.
    List<Assumption> siteLinks(GoalService service, List<GoalTrial> trials) {
        Stream<Outage> outages = trials.stream().map(GoalTrial::failure).distinct().map(each -> FaultTree.of(facts()).outage(each.parts()));
        return MissingSiteLinks.of(facts()).neededBy(user -> needs(service, user), new Lazy<>(outages::toList), kind != FailureKind.CRASH)
                .stream().map(pair -> new Assumption(MissingFact.SITE_LINKS, Optional.of(Part.of(pair.second().id())),
                        pair.second().name(), List.of(kind), List.of(), "a link joins " + pair.names(), Optional.empty()))
                .toList();
    }

    private List<Assumption> data(GoalService service, List<GoalTrial> recoveries) {
        List<Assumption> conditions = new ArrayList<>();
        for (Primitive resource : needed(service).withUnknownData()) {
            if (leavesData(resource, recoveries)) {
                conditions.add(Assumption.condition(MissingFact.VOLUME, resource, kind, "the data of %s is shared or replicated"));
            }
        }
        for (Mirrors.Use use : Mirrors.of(facts()).uses()) {
            if (use.isUnreplicated() && use.user() instanceof Primitive user && needs(service, user) && mustMove(user, recoveries)) {
                conditions.add(new MirrorConditions(context, kind).replicated(use));
            }
        }
        return conditions;
    }

    /// A resource in a guest node keeps its data if it waits for that guest to restart. Only the prediction shows whether it does.
    private boolean leavesData(Primitive resource, List<GoalTrial> recoveries) {
        String start = context.whatIf().running().placement().getOrDefault(resource.name(), "");
        if (facts().nodes().find(start).filter(node -> node.kind() == Node.Kind.GUEST).isEmpty()) {
            return mustMove(resource, recoveries);
        }
        for (GoalTrial trial : recoveries) {
            String end = trial.outcome(context.whatIf()).after().placement().getOrDefault(resource.name(), start);
            if (!end.equals(start)) {
                return true;
            }
        }
        return false;
    }

    /// An address also needs its interface on the node where it runs before the failure.
    private List<Assumption> interfaces(GoalService service, List<GoalTrial> recoveries) {
        NodeInterfaces interfaces = NodeInterfaces.of(facts());
        ClusterCondition start = context.whatIf().running();
        List<Assumption> conditions = new ArrayList<>();
        for (Primitive user : interfaces.withDoubts()) {
            if (!needs(service, user)) {
                continue;
            }
            boolean moves = !recoveries.isEmpty() && mustMove(user, recoveries);
            List<String> present = start.running().problem().instances(user.name()).stream().map(start.placement()::get).toList();
            for (Map.Entry<Node, Presence> each : interfaces.doubtful(user).entrySet()) {
                Node node = each.getKey();
                MissingFact fact = each.getValue().reason() == Presence.Reason.NO_PORT ? MissingFact.PORTS : MissingFact.INTERFACES;
                String clause = "the " + each.getValue().need().replace("%", "%%") + " exists on %s";
                facts().topology().find(node.machine().orElse(node.element())).filter(_ -> moves || present.contains(node.name()))
                        .ifPresent(machine -> conditions.add(Assumption.condition(fact, machine, kind, clause)));
            }
        }
        return conditions;
    }

    /// After a crash, a resource restarts on its node unless that node is banned or fenced.
    private boolean mustMove(Primitive resource, List<GoalTrial> recoveries) {
        if (!UnknownData.canMove(facts(), resource)) {
            return false;
        }
        return kind != FailureKind.CRASH
                || facts().resources().primitives(facts().resources().outermost(resource)).anyMatch(this::leavesAtOnce)
                || recoveries.stream().anyMatch(this::fencesNode);
    }

    private boolean leavesAtOnce(Primitive resource) {
        return facts().resources().inherited(resource, "migration-threshold", facts().topology().cluster().resourceDefaults())
                .flatMap(Numbers::integer).equals(Optional.of(1));
    }

    private boolean fencesNode(GoalTrial trial) {
        return trial.preparation().isEmpty()
                && context.runner().plan(trial.failure()).duties().stream().anyMatch(duty -> duty.target().kind() != Node.Kind.GUEST);
    }

    /// The machine of an eligible node, which has no port on a storage network although another eligible node has one.
    private record MissingPort(Primitive user, Element machine, Network network) {
    }

    private record MissingPorts(List<MissingPort> all) {
    }

    private MissingPorts findMissingPorts() {
        List<Network> networks = facts().topology().all(Network.class).filter(each -> each.purpose() == Network.Purpose.STORAGE).toList();
        List<MissingPort> missing = new ArrayList<>();
        for (Primitive user : networks.isEmpty() ? List.<Primitive>of() : facts().topology().all(Primitive.class).toList()) {
            for (List<ElementId> ways : storageNetworks(user)) {
                networks.stream().filter(network -> ways.contains(network.id())).findFirst()
                        .ifPresent(network -> withoutPort(user, ways).forEach(each -> missing.add(new MissingPort(user, each, network))));
            }
        }
        return new MissingPorts(missing);
    }

    /// Returns for each volume of a resource the networks on which it is served.
    private List<List<ElementId>> storageNetworks(Primitive user) {
        return facts().nodes().clusterNodes().stream().limit(1).flatMap(node -> Flows.of(facts()).of(user, node).stream())
                .filter(flow -> flow.purpose() == Flow.Purpose.STORAGE)
                .map(flow -> flow.destinations().stream().flatMap(copy -> copy.attachments().stream()).map(Attachment::network).toList())
                .toList();
    }

    private Stream<Element> withoutPort(Primitive user, List<ElementId> networks) {
        List<Node> eligible = Flows.of(facts()).places(user).stream().filter(node -> node.kind() != Node.Kind.GUEST).toList();
        List<Node> uncabled = eligible.stream().filter(node -> !hasPort(node, networks)).toList();
        return uncabled.size() == eligible.size() ? Stream.empty()
                : uncabled.stream().flatMap(node -> facts().topology().find(node.machine().orElse(node.element())).stream());
    }

    private boolean hasPort(Node node, List<ElementId> networks) {
        return Endpoints.of(facts()).of(node).attachments().stream().map(Attachment::network).anyMatch(networks::contains);
    }

    /// A service whose own VM has no size is asked only for that size, so that many services do not each list all VMs.
    private List<Assumption> sizes(GoalService service) {
        MissingSizes missing = MissingSizes.of(facts());
        List<Primitive> vms = missing.isCondition() ? missing.vms().stream().filter(needed(service).any()).toList() : List.of();
        if (vms.isEmpty()) {
            return List.of();
        }
        List<Element> own = vms.stream().filter(vm -> Capacity.of(facts()).demand(vm).isEmpty()).map(missing::holder).toList();
        String clause = "the VMs fit (the " + missing.measure() + " of %s is unknown)";
        return (own.isEmpty() ? missing.objects() : own).stream()
                .map(object -> Assumption.condition(MissingFact.CAPACITY, object, kind, clause)).toList();
    }

    private boolean needs(GoalService service, Primitive resource) {
        return needed(service).any().test(resource);
    }

    /// The resources that a service needs. They are the same for all kinds of failure.
    private record Needed(Predicate<Primitive> any, List<Primitive> withUnknownDisks, List<Primitive> withUnknownData) {
    }

    private Needed needed(GoalService service) {
        return facts().keep(Needed.class, service.name(), () -> {
            Predicate<Primitive> isNeeded = DataRisks.neededBy(facts(), context.whatIf().running(), service.resource());
            return new Needed(isNeeded, UnknownDisks.of(facts()).resources().stream().filter(isNeeded).toList(),
                    UnknownData.of(facts()).resources().stream().filter(isNeeded).toList());
        });
    }

    private Facts facts() {
        return context.whatIf().facts();
    }
}
