package org.quorate.rules.fencing.devices;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentCatalogue;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.addresses.OwnAddresses;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.fencing.FenceTargets;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.model.ClusterPart;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.NvSet;
import org.quorate.model.Pdu;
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
        return Stream.concat(devices.stream().flatMap(device -> own(facts, device).or(() -> ofOtherKind(facts, device))
                .or(() -> besideItsPdu(facts, device)).or(() -> withoutHostMap(facts, device)).or(() -> unheard(device)).stream()),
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

    /// A chassis can share its address with the BMCs of its blades.
    private static Optional<Problem> ofOtherKind(Facts facts, FenceDevice device) {
        Optional<String> address = device.address().filter(_ -> device.agent() != FenceAgent.OTHER);
        if (address.isEmpty()) {
            return Optional.empty();
        }
        Stream<String> bmcs = device.agent() == FenceAgent.CONTROLLER || device.agent() == FenceAgent.CHASSIS ? Stream.empty()
                : facts.topology().all(Host.class).filter(host -> host.controller().flatMap(ManagementController::address).equals(address))
                        .map(host -> "the BMC of " + host.name());
        Stream<String> pdus = device.agent() == FenceAgent.OUTLET ? Stream.empty()
                : facts.topology().all(Pdu.class).filter(pdu -> pdu.address().equals(address)).map(pdu -> "PDU " + pdu.name());
        return Stream.concat(bmcs, pdus).findFirst().map(hardware -> problem(device.primitive(), "other-hardware",
                "connects to %s, which %s does not control".formatted(hardware, device.primitive().agent().type())).atValue(address.get()));
    }

    /// FEN-50 and FEN-24 report the address of another PDU.
    private static Optional<Problem> besideItsPdu(Facts facts, FenceDevice device) {
        Optional<String> address = device.address().filter(each -> device.agent() == FenceAgent.OUTLET && Addresses.isNumeric(each))
                .filter(each -> Endpoints.of(facts).addressBook().owners(each).stream()
                        .noneMatch(owner -> facts.topology().find(owner.element(), Pdu.class).isPresent()));
        return address.flatMap(_ -> facts.fenceWiring().pdu(device)).filter(pdu -> pdu.address().filter(Addresses::isNumeric)
                .isPresent())
                .map(pdu -> problem(device.primitive(), "other-address",
                        "connects to %s, but its PDU %s has the address %s".formatted(address.get(), pdu.name(), pdu.address()
                                .orElseThrow()))
                        .atValue(address.get()));
    }

    /// Pacemaker looks for the node name in the PDU's list of outlets. The design knows these outlets by other names.
    ///
    /// Source: daemons/fenced/fenced_commands.c (`dynamic_list_search_cb`)
    private static Optional<Problem> withoutHostMap(Facts facts, FenceDevice device) {
        if (device.agent() != FenceAgent.OUTLET || facts.fenceWiring().pdu(device).isEmpty()) {
            return Optional.empty();
        }
        for (Node node : facts.nodes().all()) {
            Optional<String> outlet = facts.topology().find(node.machine(), Host.class)
                    .filter(_ -> device.isUnknownFor(node) && device.receivesNameOf(node.name())).stream()
                    .flatMap(host -> facts.fenceWiring().cut(device, node, host).stream())
                    .flatMap(supply -> supply.outlet().stream()).filter(name -> !name.equalsIgnoreCase(node.name())).findFirst();
            if (outlet.isPresent()) {
                return Optional.of(problem(device.primitive(), "no-host-map",
                        "looks for an outlet named %s instead of outlet %s, because %s is not set"
                                .formatted(node.name(), outlet.get(), FenceTargets.HOST_MAP)));
            }
        }
        return Optional.empty();
    }

    private static Optional<Problem> unheard(FenceDevice device) {
        Primitive primitive = device.primitive();
        return switch (primitive.agent().type()) {
            case "fence_vmware_soap", "fence_vmware_rest", "fence_rhevm" -> Optional.of(problem(primitive, "plain-http",
                    "uses plain HTTP, because none of ssl, ssl_secure and ssl_insecure is set"))
                    .filter(_ -> areOff(primitive, "ssl", "ssl_secure", "ssl_insecure"));
            case "fence_azure_arm" -> Optional.of(problem(primitive, "no-login", "cannot log in, because neither msi nor username is set"))
                    .filter(_ -> areOff(primitive, "msi") && lacks(primitive, "username", "login"));
            case "fence_scsi", "fence_mpath" -> primitive.parameter("devices").filter(list -> list.contains("/dev/drbd"))
                    .map(_ -> problem(primitive, "drbd", "uses a DRBD device, which does not support SCSI reservations").at("devices"))
                    .or(() -> withoutDisks(primitive));
            default -> withoutAddress(primitive);
        };
    }

    /// fence_scsi, which has `vgs_path`, finds the disks of shared volume groups itself.
    private static Optional<Problem> withoutDisks(Primitive device) {
        return Optional.of(problem(device, "no-disks", "has no disks to reserve, because devices is not set"))
                .filter(_ -> lacks(device, "devices") && !AgentCatalogue.bundled().hasParameter(device.agent(), "vgs_path"));
    }

    /// The plugins of cluster-glue do not read `ip`. FEN-15 reports the other agents.
    private static Optional<Problem> withoutAddress(Primitive device) {
        AgentCatalogue agents = AgentCatalogue.bundled();
        return Optional.of(problem(device, "no-ipaddr", "has no address, because ipaddr is not set"))
                .filter(_ -> lacks(device, "ipaddr") && agents.hasParameter(device.agent(), "ipaddr")
                        && !agents.hasParameter(device.agent(), "ip"));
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

    private static boolean areOff(Primitive device, String... switches) {
        return Stream.of(switches).allMatch(name -> lacks(device, name) || device.parameter(name).filter(CibBoolean::isFalse).isPresent());
    }

    private static boolean lacks(Primitive device, String... parameters) {
        return Stream.of(parameters).noneMatch(name -> NvSet.names(device.instanceAttributes(), name));
    }
}
