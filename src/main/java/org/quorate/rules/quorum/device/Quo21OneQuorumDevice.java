package org.quorate.rules.quorum.device;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.model.QuorumDevice;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Quo21OneQuorumDevice extends BuiltInRule {

    private static final String FORCED = "force_ip_version";

    Quo21OneQuorumDevice() {
        super(declare("QUO-21").goalImpact(GoalImpact.NODE_LOSS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<QuorumDevice> devices = facts.topology().all(QuorumDevice.class).toList();
        Stream<Problem> surplus = devices.stream().skip(1)
                .map(device -> Problem.of("%s is a second quorum device, in addition to %s."
                        .formatted(device.name(), devices.getFirst().name()), device.id())
                        .withCase("second")
                        .because("Corosync supports only one quorum device.").fix(Remedy.remove(device)));
        Stream<Problem> nameless = devices.stream().limit(facts.topology().cluster().name().isBlank() ? 1 : 0)
                .map(device -> Problem.of("Quorum device %s requires a cluster name, but cluster_name is not set."
                        .formatted(device.name()), device.id()).withCase("no-cluster-name")
                        .because("qnetd identifies the cluster by its name, so the device cannot vote."));
        Stream<Problem> unreachable = devices.stream().filter(Quo21OneQuorumDevice::forcesOtherVersion)
                .map(device -> Problem.of("Quorum device %s has %s=%s, but its qnetd host has the address %s."
                        .formatted(device.name(), FORCED, device.net().get(FORCED), device.net().get("host")), device.id())
                        .withCase("ip-version").at(FORCED).because("The nodes cannot connect to qnetd, so the device cannot vote."));
        return Stream.of(surplus, nameless, unreachable).flatMap(problems -> problems);
    }

    private static boolean forcesOtherVersion(QuorumDevice device) {
        String host = device.net().getOrDefault("host", "");
        return switch (device.net().getOrDefault(FORCED, "0")) {
            case "4" -> host.contains(":");
            case "6" -> IpAddress.parseV4(host).isPresent();
            default -> false;
        };
    }
}
