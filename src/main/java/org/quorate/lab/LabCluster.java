package org.quorate.lab;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.simulate.whatif.event.Event;

/// Connects the parts of a running lab. All of their state is guarded by this object's lock.
final class LabCluster {

    /// The time within which corosync-qdevice notices by default that qnetd has gone or returned.
    private static final long QDEVICE_MILLIS = 30_000;
    /// After so many failures in one step, a resource is assumed to be retried forever.
    private static final int MOST_FAILURES = 20;

    private final Facts facts;
    private final Namespaces namespaces;
    private final Journal journal;
    private final Hardware hardware;
    private final ResourceStandIns resources;
    private final FenceStandIns fencing;
    private final Machines machines;
    private final ClusterReports reports;
    private final Watchdogs watchdogs;
    private final Stability stability;
    /// Stand-ins take no time until the cluster has started.
    private boolean isStarting = true;
    private volatile LabState state;

    LabCluster(Facts facts, Namespaces namespaces) {
        this.facts = facts;
        this.namespaces = namespaces;
        long origin = System.nanoTime();
        journal = new Journal(() -> (System.nanoTime() - origin) / 1_000_000);
        hardware = new Hardware(facts);
        resources = new ResourceStandIns(facts, hardware, journal);
        fencing = new FenceStandIns(facts, hardware, resources, journal);
        machines = new Machines(namespaces, hardware, resources, journal);
        reports = new ClusterReports(hardware.machines(), journal);
        watchdogs = new Watchdogs(facts, hardware, journal);
        stability = new Stability(facts, journal);
        state = snapshot(false);
    }

    LabState state() {
        return state;
    }

    synchronized void started() {
        isStarting = false;
    }

    synchronized void handle(Request request) throws IOException {
        LabMachine machine = machines.withBoot(request.boot()).orElse(null);
        if (machine == null) {
            return;
        }
        switch (request.kind()) {
            case "resource" -> reply(request, resources.answer(machine.name(), request.call()));
            case "fence" -> reply(request, fencing.answer(machine.name(), request.call()));
            case "votes" -> reports.recordVotes(machine.name(), request.text());
            case "reset", "halted" -> ended(machine, request.kind().equals("reset"));
            default -> {
            }
        }
    }

    private void reply(Request request, Reply reply) throws IOException {
        if (request.call().hasWaited()) {
            updateMachines();
        }
        if (!isStarting && reply instanceof Reply.Wait(long millis) && request.kind().equals("resource")
                && !failsRepeatedly(request.call().instance())) {
            journal.expectActivity(millis);
        }
        namespaces.reply(request, isStarting && reply instanceof Reply.Wait ? new Reply.Wait(0) : reply);
    }

    private boolean failsRepeatedly(String resource) {
        return journal.observations().stream()
                .filter(each -> each.kind() == Observation.Kind.OPERATION_FAILED && each.subject().equals(resource))
                .count() > MOST_FAILURES;
    }

    private void ended(LabMachine machine, boolean isReset) throws IOException {
        if (isStarting) {
            throw new IOException("%s stopped while the lab started. Run 'quorate check' on the design. Last messages: %s".formatted(
                    machine.name(), namespaces.control(Stream.of("errors", machine.number())).output().strip().replace('\n', ' ')));
        }
        if (isReset) {
            watchdogs.reset(machine);
        } else {
            hardware.halt(machine);
        }
        updateMachines();
    }

    /// Returns the commands that complete the events.
    synchronized List<EventEffects.NodeCommand> apply(List<Event> events) throws IOException {
        fencing.keepFencedNodesDown();
        journal.restart();
        List<String> voters = qnetdClients();
        List<EventEffects.NodeCommand> commands = new EventEffects(facts, hardware, resources).apply(events);
        updateMachines();
        if (!voters.equals(qnetdClients())) {
            journal.expectActivity(QDEVICE_MILLIS);
        }
        state = snapshot(false);
        return commands;
    }

    synchronized void expectReaction() {
        journal.expectActivity(0);
        state = snapshot(false);
    }

    private List<String> qnetdClients() {
        return machines.running().stream().filter(each -> each.role() == LabMachine.Role.QNETD)
                .flatMap(each -> machines.peers(each).stream()).toList();
    }

    synchronized Optional<Integer> boot(String node) {
        return machines.boot(node);
    }

    /// Returns the boot number of one node in each partition, that with quorum first.
    synchronized List<Integer> representatives() {
        return reports.representatives().stream().flatMap(node -> machines.boot(node).stream()).toList();
    }

    synchronized void record(List<ClusterStatus> statuses) {
        reports.recordStatuses(statuses);
        List<String> starting = statuses.stream().flatMap(ClusterStatus::starting).toList();
        state = snapshot(stability.check(isBusy(), starting) && (!isStarting || reports.isIdle()));
    }

    /// Runs the watchdogs, also while the cluster's tools do not respond.
    synchronized void tick() throws IOException {
        if (!isStarting) {
            watchdogs.check(machines.running(), resources.network(), this::isInCluster);
        }
        updateMachines();
        state = snapshot(state.isStable());
    }

    private boolean isInCluster(LabMachine machine) {
        return machine.isClusterNode() ? reports.partition(machine.name()).filter(watchdogs::accepts).isPresent()
                : !machines.peers(machine).isEmpty()
                        || resources.instances().stream().noneMatch(each -> each.node().equals(machine.name()));
    }

    private void updateMachines() throws IOException {
        machines.update(machine -> isStarting ? 0 : resources.bootTime(machine));
        reports.retain(machines.running());
    }

    private boolean isBusy() {
        return !reports.isIdle() || resources.awaitsMonitor() || !hardware.machines().stream().allMatch(this::isSeenAsItIs);
    }

    private boolean isSeenAsItIs(LabMachine machine) {
        List<String> peers = machines.running().contains(machine) ? machines.peers(machine) : List.of();
        if (machine.isClusterNode() && !peers.equals(reports.partition(machine.name()).map(LabState.Partition::nodes).orElse(List.of()))) {
            return false;
        }
        return machine.role() == LabMachine.Role.QNETD || reports.partitions().stream().limit(1).filter(LabState.Partition::quorate)
                .allMatch(partition -> reports.status(machine).isMember() == partition.nodes().stream().anyMatch(peers::contains));
    }

    private boolean isReachable(LabState.Instance connection) {
        return machines.running().stream()
                .anyMatch(remote -> remote.name().equals(connection.resource()) && machines.peers(remote).contains(connection.node()));
    }

    private LabState snapshot(boolean isStable) {
        List<LabState.NodeState> nodes = facts.nodes().all().stream().flatMap(node -> hardware.machine(node.name()).stream())
                .map(each -> new LabState.NodeState(each.name(), machines.running().contains(each), reports.status(each))).toList();
        List<String> unclean =
                nodes.stream().filter(each -> each.status() == LabState.NodeStatus.UNCLEAN).map(LabState.NodeState::name).toList();
        Stream<LabState.Instance> internal = reports.instances().filter(each -> facts.resources().find(each.resource())
                .orElse(null) instanceof Primitive primitive
                && (facts.isFenceDevice(primitive) || (facts.isRemoteConnection(primitive) && isReachable(each))));
        return new LabState(journal.elapsed(), isStable, hardware.outage(), reports.partitions(), nodes,
                Stream.concat(resources.instances().stream(), internal)
                        .sorted(Comparator.comparing(LabState.Instance::resource).thenComparing(LabState.Instance::node)).toList(),
                fencing.fenced(unclean::contains), journal.observations(), reports.pending(), stability.longestWait());
    }
}
