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
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Fen59DevicesAnswer implements Rule {

    @Override
    public String id() {
        return "FEN-59";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only(ClusterPart.PARAMETERS);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FenceDevice> devices = facts.fencing().devices().stream().filter(FenceDevice::enabled).toList();
        List<Primitive> old = devices.stream().map(FenceDevice::primitive)
                .filter(each -> each.agent().type().equals("fence_ipmilan") && lacks(each, "lanplus")).toList();
        return Stream.concat(devices.stream().flatMap(device -> own(facts, device).or(() -> unheard(device)).stream()),
                old.isEmpty() ? Stream.empty() : Stream.of(Problem.alike(old, Fen59DevicesAnswer::withoutLanplus)));
    }

    /// With a port of its own it may be a program on the node that stands in for a controller.
    private static Optional<Problem> own(Facts facts, FenceDevice device) {
        return device.address().filter(_ -> device.agent() == FenceAgent.CONTROLLER && lacks(device.primitive(), "ipport"))
                .flatMap(address -> OwnAddresses.of(facts).holder(address)
                        .map(holder -> Problem.of("%s asks %s, which is %s and no management controller.".formatted(device.name(), address,
                                holder), device.primitive().id())
                                .withCase("own-address").atValue(address).because("A controller has an address of its own.")));
    }

    private static Optional<Problem> unheard(FenceDevice device) {
        Primitive primitive = device.primitive();
        return switch (primitive.agent().type()) {
            case "fence_vmware_soap", "fence_vmware_rest", "fence_rhevm" -> Optional.of(problem(primitive, "plain-http",
                    "speaks plain HTTP, which its server does not take: it has none of ssl, ssl_secure and ssl_insecure"))
                    .filter(_ -> lacks(primitive, "ssl", "ssl_secure", "ssl_insecure"));
            case "fence_azure_arm" -> Optional.of(problem(primitive, "no-login", "cannot log in: it has neither msi nor username"))
                    .filter(_ -> lacks(primitive, "msi", "username", "login"));
            case "fence_scsi", "fence_mpath" -> primitive.parameter("devices").filter(list -> list.contains("/dev/drbd"))
                    .map(_ -> problem(primitive, "drbd", "reserves a DRBD device, which knows no SCSI reservations").at("devices"));
            default -> Optional.empty();
        };
    }

    private static Problem problem(Primitive device, String caseId, String text) {
        return Problem.of("%s %s.".formatted(device.name(), text), device.id()).withCase(caseId);
    }

    private static Problem withoutLanplus(List<Primitive> devices) {
        return Problem.of("%s %s IPMI 1.5, which many controllers refuse: lanplus is not set.".formatted(
                Names.listed(devices.stream().map(Primitive::name).toList(), 3), Count.form(devices.size(), "speaks", "speak")),
                devices.stream().map(Primitive::id).toList()).withCase("no-lanplus").as(Severity.INFO);
    }

    private static boolean lacks(Primitive device, String... parameters) {
        return Stream.of(parameters).noneMatch(name -> NvSet.names(device.instanceAttributes(), name));
    }
}
