package org.quorate.analysis.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.Parameter;
import org.quorate.agents.Verb;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.values.TimedStep;
import org.quorate.model.AgentName;
import org.quorate.model.Numbers;
import org.quorate.text.Identifiers;

/// How long one call of a fence device's agent takes, by the `timing` statements of the catalogue. Times are in ms.
///
/// Source: fence-agents lib/fencing.py.py (`check_input`, `run_delay`, `fence_action`, `async_set_multi_power_fn`)
public final class FenceAgentTimes {

    private static final long SECOND = 1000;

    private final FenceDevice device;
    private final AgentBehaviour agent;
    private final AgentBehaviour method;
    private final Optional<Wait> delay;
    /// The pause between two checks of the power, if the typical time is too short to include it.
    private final Optional<Wait> longPoll;
    private final long typical;
    private final Optional<Long> silence;
    private final List<Wait> waits = new ArrayList<>();
    private final TimedStep step;

    /// A time for which the agent is configured to wait.
    private record Wait(String setting, int count, long each) {

        long millis() {
            return count * each;
        }

        String words() {
            return count == 1 ? setting : count + " × " + setting;
        }
    }

    /// The parameter of a statement such as `timing after power_wait`, with its value or default.
    private record Setting(String parameter, long value) {
    }

    /// @param plugs the number of outlets or ports that one call switches; the agent waits after each
    FenceAgentTimes(FenceDevice device, int plugs, FenceTimeouts timeouts, SbdFacts sbd) {
        this.device = device;
        agent = device.behaviour();
        String kind = Platform.of(agent).isPresent() ? "cloud" : Identifiers.of(device.agent());
        method = AgentDescriptions.bundled().describe(new AgentName("method", Optional.empty(), kind)).byDefault();
        delay = configured("before", 1);
        silence = silence(timeouts);

        AgentBehaviour withDefaults =
                device.description().of(device.name(), name -> device.primitive().parameter(name).or(() -> preset(name)));
        int switches = plugs * withDefaults.value(Verb.TIMING, "switches").flatMap(Numbers::integer).orElse(2);
        long pause = setting("after").map(Setting::value).orElse(0L);
        long usual = device.agent() == FenceAgent.SBD ? sbd.messageWait().orElse(SbdFacts.MESSAGE_WAIT) : time("typical");
        longPoll = configured("poll", 1).filter(poll -> poll.millis() > usual);
        long work = usual + longPoll.map(Wait::millis).orElse(0L);
        typical = work + switches * pause;

        int switchesWithinTimeout = timeouts.action(device).equals("reboot") ? switches : plugs;
        delay.ifPresent(waits::add);
        configured("after", switchesWithinTimeout).ifPresent(waits::add);
        Optional<Wait> message = sbd.messageWait().filter(_ -> device.agent() == FenceAgent.SBD).map(each -> new Wait("msgwait", 1, each));
        long estimate = delay() + Math.max(time("slow"), work + switchesWithinTimeout * pause);
        step = step(message, estimate, timeouts.first(device));
    }

    private TimedStep step(Optional<Wait> message, long estimate, FenceTimeouts.Limit limit) {
        List<Wait> all = new ArrayList<>(waits);
        message.ifPresent(all::addFirst);
        long sum = all.stream().mapToLong(Wait::millis).sum();
        TimedStep stated = new TimedStep(sum, TimedStep.Basis.STATED, words(all), limit.millis(), limit.option());
        if (message.isPresent() || (sum > 0 && stated.timesOut())) {
            return stated;
        }
        longPoll.ifPresent(all::add);
        String source = (time("slow") > 0 ? "a slow power cycle" : "its typical time") + (all.isEmpty() ? "" : " with " + words(all));
        return new TimedStep(estimate, TimedStep.Basis.ESTIMATED, source, limit.millis(), limit.option());
    }

    private static String words(List<Wait> waits) {
        return waits.stream().map(Wait::words).collect(Collectors.joining(" + "));
    }

    /// Under Pacemaker, most agents disable their own timeouts. Only the programs that they call can then give up.
    private Optional<Long> silence(FenceTimeouts timeouts) {
        List<String> own = agent.values(Verb.TIMING, "gives-up").toList();
        List<String> parts = own.isEmpty() ? method.values(Verb.TIMING, "gives-up").toList() : own;
        Optional<Long> ofProgram = parts.stream().flatMap(part -> millis(part).stream()).reduce(Long::sum);
        Optional<Long> ofAgent = setting("limit").filter(_ -> timeouts.keepsOwnTimeouts(device)).map(Setting::value)
                .filter(millis -> millis > 0).or(() -> timeouts.ofAgent(device).map(FenceTimeouts.Limit::millis));
        return ofAgent.map(limit -> Math.min(limit, ofProgram.orElse(limit))).or(() -> ofProgram);
    }

    private Optional<Wait> configured(String word, int count) {
        return setting(word).filter(each -> each.value() > 0).map(each -> new Wait(each.parameter(), count, each.value()));
    }

    private Optional<Setting> setting(String word) {
        return agent.value(Verb.TIMING, word).map(words -> {
            String[] parts = words.split(" ", 2);
            return new Setting(parts[0], device.primitive().parameter(parts[0]).flatMap(FenceAgentTimes::millis)
                    .or(() -> preset(parts[0]).flatMap(FenceAgentTimes::millis))
                    .or(() -> parts.length == 1 ? Optional.empty() : millis(parts[1])).orElse(0L));
        });
    }

    /// Returns the default in the metadata of the agent, or of the agent that a profile says it is like.
    private Optional<String> preset(String parameter) {
        AgentName own = device.primitive().agent();
        AgentCatalogue catalogue = AgentCatalogue.bundled();
        return catalogue.find(own)
                .or(() -> agent.value(Verb.LIKE).flatMap(type -> catalogue.find(new AgentName(own.standard(), own.provider(), type))))
                .flatMap(metadata -> metadata.parameter(parameter)).flatMap(Parameter::preset);
    }

    private long time(String word) {
        return agent.value(Verb.TIMING, word).or(() -> method.value(Verb.TIMING, word)).flatMap(FenceAgentTimes::millis).orElse(0L);
    }

    private static Optional<Long> millis(String seconds) {
        return Numbers.integer(seconds.strip()).map(value -> Math.max(0, value) * SECOND);
    }

    /// Returns the wait before the agent contacts the device, in each attempt to fence.
    public long delay() {
        return delay.map(Wait::millis).orElse(0L);
    }

    /// Returns the time from the end of the [#delay] until the target is fenced.
    public long typical() {
        return typical;
    }

    /// Returns the time after which the agent gives up on a device that does not respond. Empty: it waits until Pacemaker ends it.
    public Optional<Long> silence() {
        return silence;
    }

    /// Compares a successful call with the first timeout that ends it.
    public TimedStep step() {
        return step;
    }

    /// Returns the first parameter that makes the agent wait.
    public Optional<String> waitParameter() {
        return waits.stream().map(Wait::setting).findFirst();
    }

    FenceDevice device() {
        return device;
    }
}
