package org.quorate.rules.fencing.devices;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceLogin;
import org.quorate.model.ClusterPart;
import org.quorate.model.Pdu;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;

final class Fen15AddressAndLogin extends BuiltInRule {

    Fen15AddressAndLogin() {
        super(declare("FEN-15").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().flatMap(device -> problem(facts, device).stream());
    }

    private static Optional<Problem> problem(Facts facts, FenceDevice device) {
        List<FenceLogin> lacking = FenceLogin.lacking(device);
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        String settings = lacking.stream().map(FenceLogin::word).collect(Collectors.joining(", "));
        Problem problem = Problem.of("Fence device " + device.name() + " is missing connection settings: " + settings + ".",
                device.primitive().id())
                .because("The agent cannot connect or log in, so fencing fails.");
        Optional<String> drawn = lacking.contains(FenceLogin.ADDRESS) ? drawnAddress(facts, device) : Optional.empty();
        List<Edit> edits = new ArrayList<>();
        drawn.ifPresent(address -> edits.add(ResourceRemedy.setParameter(device.primitive(), "ip", address)));
        if (lacking.contains(FenceLogin.PASSWORD)) {
            edits.add(ResourceRemedy.nameSecret(device.primitive(), "password",
                    device.name().replaceAll("[^A-Za-z0-9]+", "-").replaceAll("^-", "x")));
        }
        // A fix that supplies only some of the settings would leave the finding.
        return Optional.of(edits.size() < lacking.size() ? problem : problem.fix(edits.stream().reduce(Remedy::both).orElseThrow()));
    }

    private static Optional<String> drawnAddress(Facts facts, FenceDevice device) {
        return device.agent() != FenceAgent.CONTROLLER ? facts.fenceWiring().pdu(device).flatMap(Pdu::address)
                : device.targets().size() != 1 ? Optional.empty() : facts.nodes().find(device.targets().iterator().next())
                        .flatMap(facts.fenceWiring()::controllerAddress);
    }
}
