package org.quorate.rules.fencing.sbd;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceTimeouts.Limit;
import org.quorate.analysis.values.Durations;
import org.quorate.fencing.SbdDefaults;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.simulate.fencing.SbdSetup;

final class Fen40DiskTimeouts extends BuiltInRule {

    private static final String TIMES_OUT = "Fencing can time out before it completes, so resources are not recovered.";

    Fen40DiskTimeouts() {
        super(declare("FEN-40").goalImpact(GoalImpact.FENCING).fixExemption(FixExemption.PROTECTS_DATA));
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
                .map(watchdog -> Problem.of("msgwait of the SBD disks is %d s; expected at least %d s (2 × the %d s watchdog timeout)."
                        .formatted(needed / 1000, 2 * watchdog, watchdog))
                        .at("msgwait")
                        .because("Fencing can report success before the watchdog has reset the node.")
                        .fix(Edit.of("Set msgwait to %d s on the SBD disks".formatted(2 * watchdog),
                                design -> SbdSetup.change(design, facts, sbd -> SbdDefaults.withHeader(sbd, watchdog)))
                                .completed(FencingBuilder::complete)));
    }

    /// what Pacemaker gives each device: of its own, or the same for all
    private static Stream<Problem> requests(Facts facts, long needed) {
        List<FenceDevice> devices = devices(facts);
        Limit all = facts.fenceTimeouts().ofAll();
        Stream<Problem> own = devices.stream().flatMap(device -> Stream.of(facts.fenceTimeouts().ofPacemaker(device))
                .filter(limit -> !limit.equals(all) && isShort(limit, needed))
                .map(limit -> Problem.of("%s of %s is %s; expected at least %s (1.2 × the %d s msgwait)."
                        .formatted(limit.option(), device.name(), Durations.seconds(limit.millis()),
                                Durations.seconds(SbdSetup.leastTimeout(needed)), needed / 1000), device.primitive().id())
                        .at(limit.option())
                        .because(TIMES_OUT)
                        .fix(ResourceRemedy.setParameter(device.primitive(), limit.option(), Durations.seconds(SbdSetup.fencingTimeout(facts, needed))))));
        boolean counts = devices.isEmpty() || devices.stream().anyMatch(device -> facts.fenceTimeouts().ofPacemaker(device).equals(all));
        return Stream.concat(own, counts && isShort(all, needed)
                ? Stream.of(reminded(facts, devices, Problem.of(all.option() + " is %s; expected at least %s (1.2 × the %d s msgwait)."
                        .formatted(Durations.seconds(all.millis()), Durations.seconds(SbdSetup.leastTimeout(needed)), needed / 1000))
                        .at(all.option())
                        .because(TIMES_OUT))
                        .fix(Remedy.setProperty(all.option(), Durations.seconds(SbdSetup.fencingTimeout(facts, needed)))))
                : Stream.empty());
    }

    /// Nothing says how old the agent is where the CIB does not name its Pacemaker.
    private static Problem reminded(Facts facts, List<FenceDevice> devices, Problem problem) {
        boolean unknown = facts.version().mayBe("2.0.4") && facts.version().mayBe("2.0.5")
                && devices.stream().map(FenceDevice::primitive)
                .anyMatch(device -> facts.agent(device).is(AgentTrait.OWN_TIMEOUT) && device.parameter("disable_timeout").isEmpty());
        return unknown ? problem.because("In fence-agents before 4.7, fence_sbd also times out after its own power_timeout.") : problem;
    }

    /// what agents give themselves
    private static Stream<Problem> agents(Facts facts, long needed) {
        return devices(facts).stream().flatMap(device -> facts.fenceTimeouts().ofAgent(device).filter(limit -> limit.millis() <= needed).stream()
                .map(limit -> Problem.of("power_timeout of %s is %s; expected more than the %d s msgwait."
                        .formatted(device.name(), Durations.seconds(limit.millis()), needed / 1000), device.primitive().id())
                        .at(limit.option()).because("The agent times out before SBD fencing completes, regardless of Pacemaker's timeout.")
                        .fix(ResourceRemedy.setParameter(device.primitive(), limit.option(), Long.toString(Math.ceilDiv(SbdSetup.leastTimeout(needed), 1000L))))));
    }

    private static List<FenceDevice> devices(Facts facts) {
        return facts.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.SBD).toList();
    }

    private static boolean isShort(Limit limit, long needed) {
        return limit.millis() < SbdSetup.leastTimeout(needed);
    }
}
