package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.analysis.values.Durations;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Adds the waits of clients that follow a start: the boot of a VM that is no guest node, and a grace period. The cluster sees neither.
final class ClientSteps {

    private record Wait(When begin, long boot, long grace) {
    }

    private ClientSteps() {
    }

    static List<TimelineStep> after(Facts facts, RecoveryOrder order) {
        Map<Wait, List<RecoveryAction>> alike = new LinkedHashMap<>();
        for (RecoveryAction action : order.actions()) {
            if (action.beginsService() && OperationTimes.clientWait(facts, action.primitive()) > 0) {
                Wait wait = new Wait(order.end(action), OperationTimes.plainBoot(facts, action.primitive()),
                        OperationTimes.grace(facts, action.primitive()));
                alike.computeIfAbsent(wait, _ -> new ArrayList<>()).add(action);
            }
        }
        return alike.entrySet().stream().map(each -> step(each.getKey(), each.getValue())
                .withPartial(each.getValue().stream().anyMatch(order::awaitsUnmeasuredDatabase))).toList();
    }

    private static TimelineStep step(Wait wait, List<RecoveryAction> starts) {
        List<String> names = starts.stream().map(RecoveryAction::name).distinct().toList();
        String subject = Names.listed(names, Prose.MOST);
        String text = wait.grace() > 0 ? "The grace period of %s ends".formatted(subject)
                : "%s %s booted".formatted(subject, Count.form(names.size(), "has", "have"));
        List<String> origins = new ArrayList<>();
        if (wait.boot() > 0) {
            origins.add("typically %s to boot (times.boot)".formatted(Durations.seconds(wait.boot())));
        }
        if (wait.grace() > 0) {
            origins.add("clients wait for %s (times.grace)".formatted(Durations.seconds(wait.grace())));
        }
        When end = wait.begin().plus(wait.boot() + wait.grace(), wait.boot() + wait.grace());
        Lane lane = Lane.of(wait.boot() > 0 ? Lane.Subject.MACHINES : Lane.Subject.SERVICES, names);
        return new TimelineStep(Kind.CLIENTS, lane, Ending.DONE, wait.begin().typical(), end.typical(), end.bound(),
                wait.grace() > 0 ? "grace period" : "boot", text + ".",
                starts.stream().map(each -> each.primitive().id()).distinct().toList(), String.join(", then ", origins)).asMilestone(text);
    }
}
