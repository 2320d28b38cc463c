package org.quorate.rules.fencing.devices;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceActions.Substitution;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.model.ClusterPart;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Names;

final class Fen64ActionsStopTheNode extends BuiltInRule {

    Fen64ActionsStopTheNode() {
        super(declare("FEN-64").inputs(RequiredInputs.CIB.only(ClusterPart.PARAMETERS, ClusterPart.FENCING_LEVELS))
                .goalImpact(GoalImpact.FENCING).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<List<Substitution>, Set<String>> nodesByCause = new LinkedHashMap<>();
        for (FencingMatrix.ByDevice row : FencingMatrix.of(facts).byDevice().filter(FencingMatrix.ByDevice::enabled).toList()) {
            for (FencingMatrix.Way way : row.possible()) {
                List<Substitution> cause = facts.fencing().defeatingActions(way.devices());
                if (!cause.isEmpty()) {
                    nodesByCause.computeIfAbsent(cause, _ -> new LinkedHashSet<>()).add(row.node().name());
                }
            }
        }
        return Stream.concat(nodesByCause.entrySet().stream().map(entry -> problem(entry.getKey(), List.copyOf(entry.getValue()))),
                facts.fencing().devices().stream().filter(FenceDevice::enabled).flatMap(device -> fencingMonitor(device).stream()));
    }

    /// A monitor has no target, so only a device for a single host can carry out such an action.
    private static Optional<Problem> fencingMonitor(FenceDevice device) {
        String parameter = "pcmk_monitor_action";
        return device.primitive().parameter(parameter)
                .filter(action -> device.agent() == FenceAgent.CONTROLLER && action.matches("(?i)off|reboot"))
                .map(action -> Problem.of("%s has %s=%s.".formatted(device.name(), parameter, action), device.primitive().id())
                        .withCase("monitor").at(parameter).because("Each start and monitor of the device powers off a healthy host.")
                        .choice(ResourceRemedy.setParameter(device.primitive(), parameter, "monitor")));
    }

    private static Problem problem(List<Substitution> cause, List<String> nodes) {
        Substitution first = cause.getFirst();
        String message = "Fencing of %s reports success without stopping the node: %s has %s=%s.".formatted(Names.listed(nodes, 3),
                first.device().name(), first.parameter(), first.executed());
        Problem problem =
                Problem.of(message, cause.stream().map(each -> each.device().primitive().id()).toList()).at(first.parameter());
        if (cause.stream().allMatch(Substitution::isReboot)) {
            return problem.withCase("outlets-in-turn")
                    .because("One outlet is on again before the next is off, so the host keeps running and resources can run twice.")
                    .fix(restoring(cause));
        }
        return problem.withCase("no-effect").because("The action does not cut power or storage access, so resources can run twice.")
                .choice(restoring(cause));
    }

    /// Sets the parameter, because removing it would not override a template or `action`.
    private static Edit restoring(List<Substitution> cause) {
        String action = cause.getFirst().requested();
        String parameter = "pcmk_" + action + "_action";
        String devices = Names.listed(cause.stream().map(each -> each.device().name()).toList());
        Edit all = cause.stream().map(each -> ResourceRemedy.setParameter(each.device().primitive(), parameter, action)).reduce(Edit::then)
                .orElseThrow();
        return Edit.of("Set %s=%s on %s".formatted(parameter, action, devices), all::apply);
    }
}
