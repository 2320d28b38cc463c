package org.quorate.rules.fencing.devices;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;

final class Fen32NoActionNoCycle extends BuiltInRule {

    Fen32NoActionNoCycle() {
        super(declare("FEN-32").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS)).fixExemption(FixExemption.PROTECTS_DATA));
    }

    /// Source: daemons/fenced/fenced_commands.c (`xml2device_params`)
    private static String consequence(String action) {
        return switch (action) {
            case "reboot" -> "Pacemaker ignores this parameter and uses stonith-action.";
            case "off" -> "A node that should reboot stays powered off.";
            default -> "Pacemaker treats a running node as fenced after this action, and starts its resources elsewhere.";
        };
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.fencing().devices().stream().map(FenceDevice::primitive).flatMap(device -> Stream.concat(
                device.parameter("action").stream().map(action -> fixedAction(device, action)),
                device.parameter("method").filter("cycle"::equals).stream()
                        .map(_ -> Problem.of(device.name() + " has method=cycle; expected onoff.", device.id()).at("method")
                        .because(
                                "The agent can report success before the power is off, so resources can run on two nodes.")
                        .because("Many BMCs refuse to cycle a host that is already off, so fencing fails.")
                        .fix(ResourceRemedy.setParameter(device, "method", "onoff")))));
    }

    private static Problem fixedAction(Primitive device, String action) {
        Problem problem = Problem.of("Fence device " + device.name() + " has action=" + action + ".", device.id()).at("action")
                .because(consequence(action)).fix(ResourceRemedy.removeParameter(device, "action"));
        return switch (action) {
            case "reboot" -> problem.withCase("ignored").as(Severity.INFO);
            case "off" -> problem.withCase("stays-off");
            default -> problem.withCase("no-fencing");
        };
    }
}
