package org.quorate.analysis.fencing;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.analysis.values.Durations;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.CibBoolean;
import org.quorate.model.FencingLevel;
import org.quorate.model.Topology;

/// The timeouts that end the call of a fence device.
///
/// Source: Pacemaker daemons/fenced/fenced_commands.c (`get_action_timeout`); ClusterLabs/sbd src/sbd-md.c (`slot_msg`), agent/sbd.in;
/// fence-agents lib/fencing.py.py (`run_commands`, `check_input`)
public final class FenceTimeouts {

    private static final long DEFAULT = 60_000;
    /// of `fence_sbd`; since 4.12 it is 30 s
    private static final long POWER_TIMEOUT = 20_000;
    /// The Pacemaker that came with fence agents 4.7. These leave it to Pacemaker to end them.
    private static final String WITH_NEW_AGENTS = "2.0.5";

    private final Topology topology;
    private final PacemakerVersion version;
    private final SbdFacts sbd;
    private final Lazy<Set<String>> neverAlone = new Lazy<>(this::findNeverAlone);
    private final Map<Call, FenceAgentTimes> times = new ConcurrentHashMap<>();

    private record Call(String device, int plugs) {
    }

    public FenceTimeouts(Topology topology, PacemakerVersion version, SbdFacts sbd) {
        this.topology = topology;
        this.version = version;
        this.sbd = sbd;
    }

    /// What ends a try.
    ///
    /// @param option `stonith-timeout`, `pcmk_reboot_timeout`, `power_timeout`
    public record Limit(String option, long millis) {
    }

    /// How long Pacemaker waits for a device.
    public Limit ofPacemaker(FenceDevice device) {
        String own = parameter(device);
        return device.primitive().parameter(own).flatMap(Durations::millis).map(millis -> new Limit(own, millis)).orElseGet(this::ofAll);
    }

    /// Returns the parameter that sets the timeout of one device.
    public String parameter(FenceDevice device) {
        return "pcmk_" + action(device) + "_timeout";
    }

    /// Returns the parameter that limits the attempts of one device.
    public String retriesParameter(FenceDevice device) {
        return "pcmk_" + action(device) + "_retries";
    }

    /// Returns the action whose timeout and retries count. In a level with several devices, `reboot` becomes `off` and `on`.
    public String action(FenceDevice device) {
        boolean isOff = FenceActions.requestsOff(topology.cluster());
        return isOff || device.agent() == FenceAgent.KDUMP || neverAlone.get().contains(device.name()) ? "off" : "reboot";
    }

    private Set<String> findNeverAlone() {
        Set<String> together = new HashSet<>();
        Set<String> alone = new HashSet<>();
        topology.all(FencingLevel.class).forEach(level -> (level.devices().size() > 1 ? together : alone).addAll(level.devices()));
        together.removeAll(alone);
        return together;
    }

    /// How long Pacemaker waits for a device that says nothing else.
    public Limit ofAll() {
        return new Limit(PropertyEdit.name(topology.cluster(), version, "stonith-timeout"),
                topology.cluster().property("stonith-timeout").flatMap(Durations::millis).orElse(DEFAULT));
    }

    /// After what time `fence_sbd` gives up by itself; empty: it does not.
    public Optional<Limit> ofAgent(FenceDevice device) {
        if (!device.behaviour().is(AgentTrait.OWN_TIMEOUT) || !keepsOwnTimeouts(device)) {
            return Optional.empty();
        }
        long timeout = device.primitive().parameter("power_timeout").flatMap(Durations::millis).orElse(POWER_TIMEOUT);
        return timeout > 0 ? Optional.of(new Limit("power_timeout", timeout)) : Optional.empty();
    }

    boolean keepsOwnTimeouts(FenceDevice device) {
        return device.primitive().parameter("disable_timeout").map(value -> !CibBoolean.isTrue(value))
                .orElseGet(() -> version.isBefore(WITH_NEW_AGENTS));
    }

    /// Returns the timeout that expires first. `external/sbd` raises a `stonith-timeout` that is too short.
    Limit first(FenceDevice device) {
        Limit ofPacemaker = ofPacemaker(device);
        boolean isRaised = device.behaviour().is(AgentTrait.RAISES_TIMEOUT) && ofPacemaker.equals(ofAll());
        Limit effective = isRaised ? new Limit(ofPacemaker.option(), Long.MAX_VALUE) : ofPacemaker;
        return ofAgent(device).filter(own -> own.millis() < effective.millis()).orElse(effective);
    }

    /// Returns the timeout that ends every call of a device before it can succeed.
    public Optional<Limit> tooShort(FenceDevice device) {
        return times(device).step().timesOut() ? Optional.of(first(device)) : Optional.empty();
    }

    /// Returns the times for the target with the most outlets.
    public FenceAgentTimes times(FenceDevice device) {
        return times(device, device.ports().values().stream().mapToInt(List::size).max().orElse(0));
    }

    public FenceAgentTimes times(FenceDevice device, String node) {
        return times(device, device.ports(node).size());
    }

    /// @param mapped the number of ports that the host map gives for the target
    private FenceAgentTimes times(FenceDevice device, int mapped) {
        int fixed = device.primitive().parameter("plug").or(() -> device.primitive().parameter("port"))
                .map(plugs -> plugs.split(",").length).orElse(1);
        Call call = new Call(device.name(), Math.max(1, mapped > 0 ? mapped : fixed));
        FenceAgentTimes kept = times.get(call);
        if (kept == null || !kept.device().primitive().equals(device.primitive())) {
            kept = new FenceAgentTimes(device, call.plugs(), this, sbd);
            times.put(call, kept);
        }
        return kept;
    }
}
