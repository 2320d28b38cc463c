package org.quorate.rules.quorum.device;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo09DeviceExcludesOptions extends BuiltInRule {

    Quo09DeviceExcludesOptions() {
        super(declare("QUO-09").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().quorumDevice().stream().flatMap(device ->
                Stream.of("last_man_standing", "auto_tie_breaker", "allow_downscale")
                        .filter(facts.topology().cluster().corosync()::isQuorumOptionOn)
                        .map(option -> Problem.of("%s is set together with quorum device %s.".formatted(option, device.name()), device.id())
                                .atCluster(option)
                                .because("Corosync does not start with this combination.")
                                .fix(Remedy.removeQuorumOption(option))));
    }
}
