package org.quorate.analysis.operations;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTime;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.FamilyParameters;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.values.TimedStep;
import org.quorate.analysis.values.TimedStep.Basis;
import org.quorate.model.AgentName;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterPart;
import org.quorate.model.Numbers;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;

/// The typical durations of operations in ms, for predictions and the lab: the design's times, or else the agent catalogue's.
public final class OperationTimes {

    /// The boot of a machine that no resource describes.
    public static final long BOOT = typical("machine", "boot").orElseThrow();

    private static final long CONNECT_TIMEOUT = 60_000;
    /// An action that is performed takes at least this long; 0 marks one that is implied.
    private static final long INSTANT = 1;
    private static final String ESTIMATE = "an estimate";
    private static final Map<String, Long> OF_SERVICES = typical("service");
    private static final Map<String, Long> OF_MACHINES = typical("machine");

    private OperationTimes() {
    }

    /// Whether a resource runs a VM, by its link or by its agent.
    public static boolean isMachine(Facts facts, Primitive primitive) {
        return !facts.isRemoteConnection(primitive) && (primitive.machine().isPresent() || facts.agent(primitive).is(AgentTrait.MACHINE));
    }

    /// Returns the resource that Pacemaker creates for each container of a bundle, with the bundle's id and name. Its only operation is
    /// the monitor that Pacemaker adds.
    public static Primitive container(Bundle bundle) {
        return Primitive.of(bundle.id(), bundle.name(), AgentName.ocf("heartbeat", bundle.container().engine()))
                .withOperationSet(Operations.of(List.of(Operation.of("monitor", "60s", Map.of()))));
    }

    /// Returns the time until an action has succeeded or timed out.
    ///
    /// @param action `start`, `stop`, `promote`, `demote`, `migrate_to`, or `boot` for a VM
    public static long of(Facts facts, Primitive primitive, String action) {
        Need need = need(facts, primitive, action);
        return need.basis() == Basis.ESTIMATED && need.waits() == 0 ? need.millis()
                : step(facts, primitive, action).map(TimedStep::elapsed).orElse(need.millis());
    }

    /// Returns the time that an action needs if no timeout ends it.
    public static long needed(Facts facts, Primitive primitive, String action) {
        return need(facts, primitive, action).millis();
    }

    /// Pairs the duration of an action with its timeout. Empty: the timeout is unknown, or the action has none.
    public static Optional<TimedStep> step(Facts facts, Primitive primitive, String action) {
        Need need = need(facts, primitive, action);
        if (action.equals("boot")) {
            return primitive.guestNode().map(_ -> need.within(connectTimeout(primitive), "remote-connect-timeout"));
        }
        return timeout(facts, primitive, action).map(timeout -> need.within(timeout, action + " timeout"));
    }

    /// Returns the time that a guest node has to boot.
    public static long connectTimeout(Primitive machine) {
        return machine.meta("remote-connect-timeout").flatMap(Durations::millis).filter(millis -> millis > 0).orElse(CONNECT_TIMEOUT);
    }

    /// Where the operations are not known, pcs adds those that are not written, with timeouts of its own.
    private static Optional<Long> timeout(Facts facts, Primitive primitive, String action) {
        boolean isKnown = !facts.topology().cluster().unknown().contains(ClusterPart.OPERATIONS)
                || primitive.operations().stream().anyMatch(each -> each.name().equals(action) && each.options().containsKey("timeout"));
        return isKnown ? facts.actions().timeout(primitive, action) : Optional.empty();
    }

    /// Returns how long clients still wait when a resource has started: for the boot of a VM, and then for a grace period. The boot of
    /// a guest node is not included, because it is an action of the cluster.
    public static long clientWait(Facts facts, Primitive primitive) {
        return plainBoot(facts, primitive) + grace(facts, primitive);
    }

    /// Returns the boot time of a VM that is no guest node; 0 for other resources.
    public static long plainBoot(Facts facts, Primitive primitive) {
        boolean boots = primitive.guestNode().isEmpty() && (isMachine(facts, primitive) || primitive.times().boot().isPresent());
        long millis = boots ? need(facts, primitive, "boot").millis() : 0;
        return millis > INSTANT ? millis : 0;
    }

    public static long grace(Facts facts, Primitive primitive) {
        return primitive.times().grace().or(() -> facts.agent(primitive).value(Verb.GRACE).flatMap(Numbers::integer))
                .map(seconds -> Math.max(0, seconds * 1000L)).orElse(0L);
    }

    /// @param waits the part of an estimate for which the agent waits every time, by a profile's `waits`
    private record Need(long millis, Basis basis, String source, long waits) {

        TimedStep within(long timeout, String option) {
            TimedStep wait = new TimedStep(waits, Basis.STATED, "the wait of its agent", timeout, option);
            return wait.timesOut() ? wait : new TimedStep(millis, basis, source, timeout, option);
        }
    }

    private static Need need(Facts facts, Primitive primitive, String action) {
        Optional<Integer> stated = primitive.times().of(action.equals("migrate_to") ? "migrate" : action);
        if (stated.isPresent()) {
            return new Need(Math.max(INSTANT, stated.get() * 1000L), Basis.STATED, "its typical time", 0);
        }
        AgentBehaviour agent = facts.agent(primitive);
        long waits = action.equals("stop") ? Math.max(0, agent.value(Verb.WAITS).flatMap(Numbers::integer).orElse(0)) : 0;
        AgentTime own = AgentTime.of(agent, action).orElse(null);
        if (own != null) {
            Need usual = new Need(Math.max(INSTANT, own.millis()) + waits, own.isEstimate() ? Basis.ESTIMATED : Basis.STATED,
                    own.parameter().orElse(ESTIMATE), waits);
            return action.equals("stop") ? withLease(facts, agent, usual) : usual;
        }
        Map<String, Long> typical = isMachine(facts, primitive) || action.equals("boot") ? OF_MACHINES : OF_SERVICES;
        return new Need(typical.getOrDefault(action, 0L) + waits, Basis.ESTIMATED, ESTIMATE, waits);
    }

    /// A node has only one NFS server, so the longest lease time of the design applies.
    private static Need withLease(Facts facts, AgentBehaviour agent, Need stop) {
        Integer usual = agent.value(Verb.AWAITS_LEASE).flatMap(Numbers::integer).orElse(null);
        if (usual == null) {
            return stop;
        }
        List<Primitive> servers = facts.topology().all(Primitive.class).filter(each -> lease(facts.agent(each)).isPresent()).toList();
        int lease = servers.stream().flatMap(each -> lease(facts.agent(each)).stream()).max(Integer::compare).orElse(usual);
        boolean isUncertain = servers.stream().anyMatch(each -> leaseDependsOnUnknownPlatform(facts, each));
        return new Need(stop.millis() + (lease - usual) * 1000L, isUncertain ? Basis.ESTIMATED : stop.basis(), stop.source(), stop.waits());
    }

    private static Optional<Integer> lease(AgentBehaviour server) {
        return server.value(Verb.LEASE).flatMap(Numbers::integer);
    }

    private static boolean leaseDependsOnUnknownPlatform(Facts facts, Primitive server) {
        AgentBehaviour agent = facts.agent(server);
        return FamilyParameters.of(agent).filter(each -> facts.software().isOfFamily(each.family()).isEmpty()).isPresent()
                && !lease(AgentDescriptions.bundled().of(server)).equals(lease(agent));
    }

    private static Map<String, Long> typical(String kind) {
        Map<String, Long> times = new HashMap<>();
        for (String action : List.of("start", "stop", "promote", "demote", "migrate_to", "boot")) {
            typical(kind, action).or(() -> typical("service", action)).ifPresent(millis -> times.put(action, millis));
        }
        return Map.copyOf(times);
    }

    private static Optional<Long> typical(String kind, String action) {
        AgentBehaviour typical = AgentDescriptions.bundled().describe(new AgentName("typical", Optional.empty(), kind)).byDefault();
        return AgentTime.of(typical, action).map(AgentTime::millis);
    }
}
