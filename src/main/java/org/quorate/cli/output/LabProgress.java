package org.quorate.cli.output;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.lab.LabState;
import org.quorate.lab.Observation;
import org.quorate.text.Names;

/// Prints each observation of one step once. During a long silence, it names the actions that are running.
final class LabProgress implements Consumer<LabState> {

    private static final long SILENCE_MILLIS = 15_000;
    private static final Set<Observation.Kind> DETAILS =
            Set.of(Observation.Kind.STARTING, Observation.Kind.STOPPING, Observation.Kind.CRASHED);

    private final TextOutput out;
    private final Set<Observation> printed = new HashSet<>();
    private long lastLine;

    LabProgress(TextOutput out) {
        this.out = out;
    }

    @Override
    public void accept(LabState state) {
        state.observations().stream().filter(each -> out.isVerbose() || !DETAILS.contains(each.kind())).filter(printed::add)
                .forEach(each -> print(each.millis(), each.text()));
        if (!state.isStable() && state.millis() - lastLine >= SILENCE_MILLIS) {
            print(state.millis(), state.pending().isEmpty()
                    ? "Waiting for further reactions (at most %s more, if none follows)".formatted(LabText.seconds(state.longestWait()))
                    : "Pacemaker is "
                            + Names.listed(state.pending().stream().map(each -> each.action() + " " + each.subject()).toList(), 3));
        }
    }

    private void print(long millis, String text) {
        lastLine = millis;
        out.field("%6s  ".formatted(LabText.seconds(millis)), text);
    }
}
