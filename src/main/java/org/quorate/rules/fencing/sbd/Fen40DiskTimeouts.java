package org.quorate.rules.fencing.sbd;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.FenceTimeouts.Limit;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;

final class Fen40DiskTimeouts implements Rule {

    @Override
    public String id() {
        return "FEN-40";
    }

    @Override
    public MissingData missingData(Facts facts) {
        return SbdGap.messageWait(facts).isPresent() ? MissingData.SBD_MSGWAIT : MissingData.SBD_DEVICE;
    }

    @Override
    public Optional<String> missing(Facts facts) {
        return SbdGap.messageWait(facts).or(() -> facts.sbd().messageWait().isEmpty() ? SbdGap.disks(facts) : Optional.empty());
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.sbd().messageWait().stream().flatMap(needed -> Stream.of(messages(facts, needed), requests(facts, needed), agents(facts, needed))
                .flatMap(problems -> problems));
    }

    private static Stream<Problem> messages(Facts facts, long needed) {
        return facts.topology().cluster().sbd().map(sbd -> sbd.header().get("watchdog")).filter(watchdog -> needed < 2000L * watchdog).stream()
                .map(watchdog -> Problem.of("The SBD disks have msgwait %d s, less than twice watchdog %d s.".formatted(needed / 1000, watchdog))
                        .at("msgwait")
                        .fix(SbdRemedy.setHeader("msgwait", 2 * watchdog)));
    }

    /// what Pacemaker gives each device: of its own, or the same for all
    private static Stream<Problem> requests(Facts facts, long needed) {
        List<FenceDevice> devices = devices(facts);
        Limit all = facts.fenceTimeouts().ofAll();
        Stream<Problem> own = devices.stream().flatMap(device -> Stream.of(facts.fenceTimeouts().ofPacemaker(device))
                .filter(limit -> !limit.equals(all) && isShort(limit, needed))
                .map(limit -> Problem.of("%s has %s %s, less than 1.2 times the msgwait of %d s."
                        .formatted(device.name(), limit.option(), Durations.seconds(limit.millis()), needed / 1000), device.primitive().id())
                        .at(limit.option())
                        .fix(ResourceRemedy.setParameter(device.primitive(), limit.option(), Durations.seconds(wanted(facts, needed))))));
        boolean counts = devices.isEmpty() || devices.stream().anyMatch(device -> facts.fenceTimeouts().ofPacemaker(device).equals(all));
        return Stream.concat(own, counts && isShort(all, needed)
                ? Stream.of(reminded(facts, devices, Problem.of("stonith-timeout is %s, less than 1.2 times the msgwait of %d s."
                        .formatted(Durations.seconds(all.millis()), needed / 1000)).at("stonith-timeout"))
                        .fix(Remedy.setProperty("stonith-timeout", Durations.seconds(wanted(facts, needed))))) : Stream.empty());
    }

    /// Nothing says how old the agent is where the CIB does not name its Pacemaker.
    private static Problem reminded(Facts facts, List<FenceDevice> devices, Problem problem) {
        boolean unknown = facts.topology().cluster().property("dc-version").isEmpty() && devices.stream().map(FenceDevice::primitive)
                .anyMatch(device -> facts.agent(device).is(AgentTrait.OWN_TIMEOUT) && device.parameter("disable_timeout").isEmpty());
        return unknown ? problem.because("The fence_sbd of fence-agents before 4.7 also gives up after its own power_timeout.") : problem;
    }

    /// what agents give themselves
    private static Stream<Problem> agents(Facts facts, long needed) {
        return devices(facts).stream().flatMap(device -> facts.fenceTimeouts().ofAgent(device).filter(limit -> limit.millis() <= needed).stream()
                .map(limit -> Problem.of("%s has power_timeout %s, not longer than the msgwait of %d s."
                        .formatted(device.name(), Durations.seconds(limit.millis()), needed / 1000), device.primitive().id())
                        .at(limit.option()).because("The agent gives up by itself, whatever Pacemaker's timeout is.")
                        .fix(ResourceRemedy.setParameter(device.primitive(), limit.option(), Long.toString(Math.ceilDiv(needed * 12 / 10, 1000L))))));
    }

    private static List<FenceDevice> devices(Facts facts) {
        return facts.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.SBD).toList();
    }

    private static boolean isShort(Limit limit, long needed) {
        return limit.millis() < needed * 12 / 10;
    }

    private static long wanted(Facts facts, long needed) {
        return Math.max(needed * 12 / 10, 60_000L) + facts.totem().effective() + facts.totem().consensus();
    }
}
