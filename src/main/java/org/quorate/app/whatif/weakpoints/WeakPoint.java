package org.quorate.app.whatif.weakpoints;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Part;
import org.quorate.app.kind.Kind;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Parts whose failure at one instant does harm.
///
/// @param culprits none: it is so without any failure
record WeakPoint(List<Culprit> culprits, Gravity gravity, Toll toll) {

    /// how many names are said
    static final int NAMED = 3;

    WeakPoint {
        culprits = List.copyOf(culprits);
    }

    /// A part that fails, as it is called and shown.
    record Culprit(Part part, String name, Kind kind) {
    }

    /// What a failure takes along.
    ///
    /// @param quorum      whether quorum is lost
    /// @param unfenceable nodes that are lost and cannot be fenced
    /// @param lost        resources that run nowhere any more
    /// @param unavailable resources that run without their storage or their clients
    record Toll(boolean quorum, List<String> unfenceable, List<String> lost, List<String> unavailable) {

        /// the group says it
        static final Toll UNTOLD = new Toll(false, List.of(), List.of(), List.of());

        Toll {
            unfenceable = List.copyOf(unfenceable);
            lost = List.copyOf(lost);
        }

        String sentence() {
            List<String> sentences = new ArrayList<>();
            if (quorum) {
                sentences.add("Quorum is lost.");
            }
            if (!unfenceable.isEmpty()) {
                sentences.add("%s cannot be fenced.".formatted(Names.listed(unfenceable, NAMED)));
            }
            if (!lost.isEmpty()) {
                sentences.add("%s %s stopped.".formatted(Names.listed(lost, NAMED), Count.form(lost.size(), "stays", "stay")));
            }
            if (!unavailable.isEmpty()) {
                sentences.add("%s %s unavailable.".formatted(Names.listed(unavailable, NAMED),
                        Count.form(unavailable.size(), "runs, but is", "run, but are")));
            }
            return String.join(" ", sentences);
        }
    }

    /// What is lost, the worst first.
    enum Gravity {
        QUORUM("mdi2a-alert-octagon", "error-icon", "Quorum lost"),
        FENCING("mdi2s-shield-off-outline", "error-icon", "Cannot be fenced"),
        SERVICES("mdi2a-alert", "warning-icon", "Services down");

        private final String icon;
        private final String style;
        private final String word;

        Gravity(String icon, String style, String word) {
            this.icon = icon;
            this.style = style;
            this.word = word;
        }

        String icon() {
            return icon;
        }

        String style() {
            return style;
        }

        String word() {
            return word;
        }
    }

    /// Those of one part that do harm by themselves, the worst first.
    static List<WeakPoint> single(SweepResult result, Function<Part, Culprit> naming) {
        return result.failures().stream().filter(failure -> failure.failed().size() == 1 && !failure.isHarmless())
                .sorted(Comparator.comparing(SweepResult.Failure::quorate).thenComparing(failure -> -failure.unfenceable().size())
                        .thenComparing(failure -> -failure.down().size()))
                .map(failure -> new WeakPoint(failure.failed().stream().map(naming).toList(), gravity(failure),
                        new Toll(!failure.quorate(), failure.unfenceable(), failure.lost(), List.copyOf(failure.unavailable().keySet()))))
                .toList();
    }

    /// Those of one part that stop nothing, and take the last way to fence a node along.
    static List<WeakPoint> latent(SweepResult result, Function<Part, Culprit> naming) {
        Map<Part, List<String>> nodes = new HashMap<>();
        result.fencing().forEach((node, sets) -> sets.stream().filter(set -> set.size() == 1)
                .forEach(set -> nodes.computeIfAbsent(set.getFirst(), _ -> new ArrayList<>()).add(node)));
        return result.failures().stream().filter(failure -> failure.failed().size() == 1 && failure.isHarmless()).map(failure -> failure.failed().getFirst())
                .flatMap(part -> Stream.ofNullable(nodes.get(part))
                        .map(names -> new WeakPoint(List.of(naming.apply(part)), Gravity.FENCING, new Toll(false, names, List.of(), List.of())))).toList();
    }

    private static Gravity gravity(SweepResult.Failure failure) {
        return !failure.quorate() ? Gravity.QUORUM : failure.unfenceable().isEmpty() ? Gravity.SERVICES : Gravity.FENCING;
    }

    /// What it does, in a sentence; empty where the group says it.
    String effect() {
        return culprits.isEmpty() ? "The design has this weak point even when nothing has failed." : toll.sentence();
    }

    List<Event> events() {
        return culprits.stream().map(culprit -> (Event) new Event.Fail(culprit.part())).toList();
    }
}
