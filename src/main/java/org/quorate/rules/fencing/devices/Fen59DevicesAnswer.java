package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.OwnAddresses;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Fen59DevicesAnswer extends BuiltInRule {

    Fen59DevicesAnswer() {
        super(declare("FEN-59").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).warnsOfFailedRecovery()
                .goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FenceDevice> devices = facts.fencing().devices().stream().filter(FenceDevice::enabled).toList();
        List<Primitive> old = devices.stream().map(FenceDevice::primitive)
                .filter(each -> each.agent().type().equals("fence_ipmilan") && lacks(each, "lanplus")).toList();
        return Stream.concat(devices.stream().flatMap(device -> own(facts, device).or(() -> unheard(device)).stream()),
                old.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(old, Fen59DevicesAnswer::withoutLanplus)));
    }

    static boolean hasOwnAddressAsBmc(Facts facts, FenceDevice device) {
        return own(facts, device).isPresent();
    }

    /// With a port of its own it may be a program on the node that stands in for a controller.
    private static Optional<Problem> own(Facts facts, FenceDevice device) {
        return device.address().filter(_ -> device.agent() == FenceAgent.CONTROLLER && lacks(device.primitive(), "ipport"))
                .flatMap(address -> OwnAddresses.of(facts).holder(address)
                        .map(holder -> Problem.of("%s connects to %s, which is %s and not a BMC.".formatted(device.name(), address,
                                holder), device.primitive().id())
                                .withCase("own-address").atValue(address)
                                .because("A BMC has its own address. With this address, fencing fails.")));
    }

    private static Optional<Problem> unheard(FenceDevice device) {
        Primitive primitive = device.primitive();
        return switch (primitive.agent().type()) {
            case "fence_vmware_soap", "fence_vmware_rest", "fence_rhevm" -> Optional.of(problem(primitive, "plain-http",
                    "uses plain HTTP, because none of ssl, ssl_secure and ssl_insecure is set"))
                    .filter(_ -> lacks(primitive, "ssl", "ssl_secure", "ssl_insecure"));
            case "fence_azure_arm" -> Optional.of(problem(primitive, "no-login", "cannot log in, because neither msi nor username is set"))
                    .filter(_ -> lacks(primitive, "msi", "username", "login"));
            case "fence_scsi", "fence_mpath" -> primitive.parameter("devices").filter(list -> list.contains("/dev/drbd"))
                    .map(_ -> problem(primitive, "drbd", "uses a DRBD device, which does not support SCSI reservations").at("devices"));
            default -> Optional.empty();
        };
    }

    private static Problem problem(Primitive device, String caseId, String text) {
        return Problem.of("%s %s.".formatted(device.name(), text), device.id()).withCase(caseId)
                .because("Fencing with this device is likely to fail.");
    }

    private static Problem withoutLanplus(List<Primitive> devices) {
        return Problem.of("%s %s IPMI 1.5, because lanplus is not set.".formatted(
                Names.listed(devices.stream().map(Primitive::name).toList(), 3), Count.form(devices.size(), "uses", "use")),
                devices.stream().map(Primitive::id).toList()).withCase("no-lanplus").as(Severity.INFO)
                .because("Many BMCs accept only IPMI 2.0, so fencing can fail.");
    }

    private static boolean lacks(Primitive device, String... parameters) {
        return Stream.of(parameters).noneMatch(name -> NvSet.names(device.instanceAttributes(), name));
    }
}
