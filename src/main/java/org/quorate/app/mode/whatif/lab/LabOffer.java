package org.quorate.app.mode.whatif.lab;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.app.dialog.Dialogs;
import org.quorate.lab.LabPlan;
import org.quorate.lab.Unavailable;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;

/// Tells the user what a lab costs and leaves out, or why it cannot start.
///
/// @param steps the events of what-if that the lab can repeat
/// @param notes the cost, then the omitted parts and events
public record LabOffer(LabPlan plan, Optional<String> obstacle, List<List<Event>> steps, List<String> notes) {

    /// Analyses the design, so it belongs in the background.
    public static LabOffer of(LabPlan plan, Optional<Unavailable> unavailable, List<List<Event>> simulated) {
        String raise = plan.size().exceeds(LabPlan.Size.LIMIT)
                ? " To raise the limit, use 'quorate lab up' with --max-nodes and --max-other-nodes." : "";
        List<List<Event>> steps =
                simulated.stream().map(events -> events.stream().filter(event -> plan.unsupported(event).isEmpty()).toList())
                        .filter(events -> !events.isEmpty()).toList();
        List<String> notes = new ArrayList<>(List.of("The lab needs %s.".formatted(plan.cost().text())));
        plan.omissions().forEach(omission -> notes.add("Not in the lab: " + omission.text()));
        simulated.stream().flatMap(List::stream).flatMap(event -> plan.unsupported(event).stream()).distinct()
                .forEach(reason -> notes.add("Skipped event: " + reason));
        return new LabOffer(plan, unavailable.map(Unavailable::text).or(() -> plan.refusal(LabPlan.Size.LIMIT).map(text -> text + raise)),
                steps, List.copyOf(notes));
    }

    /// Returns whether the lab is to start.
    public boolean confirm(Dialogs dialogs) {
        if (obstacle.isPresent()) {
            dialogs.tell("The lab is unavailable.", obstacle.get());
            return false;
        }
        String repeated = steps.isEmpty() ? ""
                : " It then repeats the %s of this what-if.".formatted(Count.of(steps.stream().mapToInt(List::size).sum(), "event"));
        return dialogs.confirm("Run this design on real Pacemaker?",
                "The lab starts a new cluster on this computer, with stand-ins for agents and hardware." + repeated
                        + " It ends when you exit what-if. Run only designs that you trust.\n\n" + String.join("\n", notes), "Start lab");
    }
}
