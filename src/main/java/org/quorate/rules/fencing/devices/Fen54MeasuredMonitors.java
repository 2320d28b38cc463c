package org.quorate.rules.fencing.devices;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Names;

/// Management controllers and power units have small computers that take few connections.
final class Fen54MeasuredMonitors extends BuiltInRule {

    private static final String TIMEOUT = "timeout";
    /// counts for the monitor instead of its own timeout
    private static final String OF_DEVICE = "pcmk_monitor_timeout";
    private static final long MINUTE = 60_000;
    /// a unit gives up beyond so many connections a minute
    private static final long MOST = 10;
    /// nobody needs to know sooner that a device has failed
    private static final long SHORTEST = 10_000;
    /// what Pacemaker gives an operation that says nothing
    private static final long TIME = 20_000;

    Fen54MeasuredMonitors() {
        super(declare("FEN-54"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FenceDevice> devices = facts.fencing().devices().stream().filter(FenceDevice::enabled).toList();
        Stream<Problem> hurried = devices.stream().flatMap(device -> device.agent() == FenceAgent.SBD && disks(facts) > 1
                ? onDisks(device.primitive(), disks(facts)) : hurried(facts, device.primitive()));
        Map<String, List<Primitive>> units = devices.stream().filter(device -> isFragile(device.agent()))
                .collect(Collectors.groupingBy(device -> device.endpoint().orElse(device.name()), LinkedHashMap::new,
                        Collectors.mapping(FenceDevice::primitive, Collectors.toList())));
        return Stream.concat(hurried, units.values().stream().flatMap(Fen54MeasuredMonitors::overrun));
    }

    private static int disks(Facts facts) {
        return facts.sbd().disks().value().map(List::size).orElse(0);
    }

    /// Source: fence-agents agents/sbd/fence_sbd.py (`check_sbd_device`), sbd src/sbd-md.c (`list_slots`)
    private static Stream<Problem> onDisks(Primitive device, int disks) {
        return Actions.monitors(device).limit(1).map(_ -> {
            Problem problem = Problem
                    .of("The monitor of %s fails if one of its %d SBD disks fails.".formatted(device.name(), disks), device.id())
                    .withCase("several-disks").atOperation("monitor")
                    .because("Pacemaker then stops the device, although sbd can fence with the other disks and monitors them itself.");
            return problem.choice(Remedy.change("Remove the monitor of " + device.name(), device.id(), Primitive.class,
                    each -> each.withOperationSet(each.operationSet().withList(each.operationSet().list().stream()
                            .filter(operation -> !operation.name().equals("monitor")).toList()))));
        });
    }

    private static boolean isFragile(FenceAgent agent) {
        return agent == FenceAgent.CONTROLLER || agent == FenceAgent.OUTLET || agent == FenceAgent.CHASSIS;
    }

    private static Stream<Problem> overrun(List<Primitive> unit) {
        List<Primitive> asked = unit.stream().filter(device -> Actions.monitors(device).findAny().isPresent()).toList();
        long often =
                Math.round(asked.stream().flatMap(Actions::monitors).mapToDouble(monitor -> (double) MINUTE / interval(monitor)).sum());
        boolean isShort = asked.stream().flatMap(Actions::monitors).anyMatch(monitor -> interval(monitor) <= SHORTEST);
        if (often <= MOST && !isShort) {
            return Stream.empty();
        }
        long better = MINUTE * Math.ceilDiv(asked.size(), MOST);
        String names = Names.listed(asked.stream().map(Primitive::name).toList(), 3);
        Problem problem = Problem.of("%s %d times per minute.".formatted(
                asked.size() == 1 ? "The monitor of %s polls its hardware".formatted(names) : "The monitors of %s poll the same hardware"
                        .formatted(names),
                often),
                asked.stream().map(Primitive::id).toList()).withCase("too-often").atOperation("monitor")
                .because("BMCs and PDUs accept few connections, and may not respond when a node must be fenced.");
        return Stream.of(remedied(problem, asked, "Set the monitor interval to " + Durations.seconds(better),
                monitor -> interval(monitor) < better
                        ? monitor.withInterval(Durations.seconds(better)) : monitor));
    }

    private static long interval(Operation monitor) {
        return Durations.millis(monitor.interval()).filter(millis -> millis > 0).orElse(MINUTE);
    }

    private static Stream<Problem> hurried(Facts facts, Primitive device) {
        String advice = Optional.ofNullable(Actions.advisedMonitor(device).options().get(TIMEOUT)).flatMap(Durations::millis)
                .filter(millis -> millis > TIME).map(Durations::seconds).orElse(Durations.seconds(TIME));
        long advised = Durations.millis(advice).orElse(TIME);
        return Actions.monitors(device).flatMap(monitor -> time(facts, device, monitor).stream()).filter(time -> time < advised).limit(1)
                .map(time -> {
                    Problem problem = Problem
                            .of("The monitor timeout of %s is %s; expected at least %s."
                                    .formatted(device.name(), Durations.seconds(time), advice),
                                    device.id()).withCase("short-timeout").atOperation("monitor")
                            .because("A slow response counts as a failure, so Pacemaker restarts a healthy device.");
                    return device.parameter(OF_DEVICE).isPresent() ? problem.fix(ResourceRemedy.setParameter(device, OF_DEVICE, advice))
                            : remedied(problem, List.of(device), "Set the monitor timeout to " + advice,
                                    each -> time(facts, device, each).filter(own -> own < advised).isPresent()
                                            ? each.withOption(TIMEOUT, advice)
                                            : each);
                });
    }

    /// Source: daemons/fenced/fenced_commands.c (`get_action_timeout`)
    private static Optional<Long> time(Facts facts, Primitive device, Operation monitor) {
        return device.parameter(OF_DEVICE).flatMap(Durations::millis).or(() -> facts.actions().timeout(device, monitor));
    }

    private static Problem remedied(Problem problem, List<Primitive> devices, String label, UnaryOperator<Operation> change) {
        return problem.fix(label, devices.stream().map(device -> change(device, change)).reduce(Edit::then).orElseThrow());
    }

    private static Edit change(Primitive device, UnaryOperator<Operation> change) {
        return Remedy.change("Change the monitor of " + device.name(), device.id(), Primitive.class,
                each -> each.withOperationSet(each.operationSet()
                        .withList(each.operationSet().list().stream()
                                .map(operation -> operation.name().equals("monitor") ? change.apply(operation) : operation)
                                .toList())));
    }
}
