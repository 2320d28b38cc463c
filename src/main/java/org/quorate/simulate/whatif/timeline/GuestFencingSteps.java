package org.quorate.simulate.whatif.timeline;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.fencing.GuestFencing.Method;
import org.quorate.simulate.whatif.timeline.RecoveryAction.Deed;
import org.quorate.simulate.whatif.timeline.TimelineStep.Ending;
import org.quorate.simulate.whatif.timeline.TimelineStep.Kind;
import org.quorate.simulate.whatif.timeline.TimelineStep.Words;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Adds the fencing of guest nodes to a timeline. It takes no time of its own: it is complete with the stop of the VM or container, or with
/// the fencing of the host. Guests that are fenced in the same way at the same time share a step.
final class GuestFencingSteps {

    private final List<GuestFencing> guests;
    private final List<TimelineStep> others;
    private final RecoveryOrder order;
    private final When planned;

    /// @param others the other steps, in the order of their times
    GuestFencingSteps(List<GuestFencing> guests, List<TimelineStep> others, RecoveryOrder order, When planned) {
        this.guests = guests;
        this.others = others;
        this.order = order;
        this.planned = planned;
    }

    private record Group(Method method, long typical) {
    }

    /// Returns the other steps with those of the guests among them.
    List<TimelineStep> merged() {
        Map<Group, List<GuestFencing>> groups = new LinkedHashMap<>();
        for (GuestFencing guest : guests) {
            groups.computeIfAbsent(new Group(guest.method(), time(guest).typical()), _ -> new ArrayList<>()).add(guest);
        }
        List<TimelineStep> steps = new ArrayList<>(others);
        for (List<GuestFencing> similar : groups.values()) {
            TimelineStep step = step(similar);
            int place = steps.size();
            while (place > 0 && follows(steps.get(place - 1), step)) {
                place--;
            }
            steps.add(place, step);
        }
        return steps;
    }

    /// The resources in a guest count as lost once it is fenced.
    private static boolean follows(TimelineStep other, TimelineStep fencing) {
        return other.typical() > fencing.typical() || (other.typical() == fencing.typical() && other.kind() == Kind.LOSS);
    }

    private When time(GuestFencing guest) {
        return switch (guest.method()) {
            case HOST_FENCING, HOST_UNFENCEABLE -> hostTime(guest.host());
            case STOP, ASSUMED, STOP_BLOCKED -> order.actions().stream()
                    .filter(action -> action.deed() == Deed.STOP && action.fate().instance().equals(guest.container()))
                    .map(order::end).reduce(planned, When::later);
        };
    }

    private When hostTime(String host) {
        Optional<GuestFencing> outer = guests.stream().filter(guest -> guest.node().equals(host)).findFirst();
        return outer.map(this::time).orElseGet(() -> others.stream()
                .filter(step -> step.kind() == Kind.FENCING && step.lane().names().contains(host))
                .map(TimelineStep::end).reduce(planned, When::later));
    }

    private TimelineStep step(List<GuestFencing> similar) {
        List<String> nodes = similar.stream().map(GuestFencing::label).toList();
        When end = similar.stream().map(this::time).reduce(planned, When::later);
        Ending ending = similar.getFirst().isPossible() ? Ending.DONE : Ending.OPEN;
        return new TimelineStep(Kind.FENCING, Lane.of(Lane.Subject.GUESTS, nodes), ending, end.typical(), end.typical(), end.bound(),
                similar.stream().map(GuestFencing::element).distinct().toList(), () -> words(similar, nodes));
    }

    private static Words words(List<GuestFencing> similar, List<String> nodes) {
        GuestFencing first = similar.getFirst();
        String verb = first.isPossible() ? Count.form(nodes.size(), " is fenced ", " are fenced ") : " cannot be fenced: ";
        String predicate = verb + (similar.size() == 1 ? first.how() : howForSeveral(similar));
        String line = Names.listed(nodes, Prose.MOST) + predicate;
        return new Words(first.isPossible() ? "fenced" : "not fenced", line + ".", "").withMilestone(line)
                .withCaption(StepChange.named(nodes, "guest") + predicate + ".");
    }

    private static String howForSeveral(List<GuestFencing> similar) {
        List<String> hostNames = similar.stream().map(GuestFencing::host).distinct().toList();
        String hosts = Count.form(hostNames.size(), "their host ", "their hosts ") + Names.listed(hostNames, Prose.MOST);
        String containers = Names.listed(similar.stream().map(GuestFencing::container).toList(), Prose.MOST);
        return switch (similar.getFirst().method()) {
            case STOP -> "by stopping their VMs or containers";
            case HOST_FENCING -> "together with " + hosts;
            case ASSUMED -> "by assumption, because %s do not wait for the fencing of %s".formatted(containers, hosts);
            case STOP_BLOCKED -> "the cluster cannot stop %s, and does not fence %s".formatted(containers, hosts);
            case HOST_UNFENCEABLE -> hosts + " cannot be fenced";
        };
    }
}
