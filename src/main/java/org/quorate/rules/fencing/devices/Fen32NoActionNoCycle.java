package org.quorate.rules.fencing.devices;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceDevice;
import org.quorate.model.ClusterPart;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.rules.Rule;

final class Fen32NoActionNoCycle implements Rule {

    @Override
    public String id() {
        return "FEN-32";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only(ClusterPart.PARAMETERS);
    }

    /// Source: daemons/fenced/fenced_commands.c (`xml2device_params`)
    private static String consequence(String action) {
        return switch (action) {
            case "reboot" -> "Pacemaker ignores that: stonith-action says what is to be done.";
            case "off" -> "A node that is to be rebooted stays off.";
            default -> "Pacemaker takes a node for fenced after that action, and starts its services elsewhere.";
        };
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().map(FenceDevice::primitive).flatMap(device -> Stream.concat(
                device.parameter("action").stream()
                        .map(action -> Problem.of(device.name() + " fixes the action to " + action + ".", device.id()).at("action")
                        .because(consequence(action))
                        .fix(ResourceRemedy.removeParameter(device, "action"))),
                device.parameter("method").filter("cycle"::equals).stream()
                        .map(_ -> Problem.of(device.name() + " has method=cycle.", device.id()).at("method")
                        .because("The agent can report success before the power is off, and services start elsewhere while the node still writes.")
                        .because("Many controllers refuse to cycle a machine that is off, which then cannot be fenced.")
                        .fix(ResourceRemedy.setParameter(device, "method", "onoff")))));
    }
}
