package org.quorate.app.mode.whatif.consequences;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.app.mode.whatif.consequences.Row.Sign;
import org.quorate.app.mode.whatif.consequences.Row.Verdict;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.simulate.explain.SimilarResults;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.GuestTarget;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;
import org.quorate.simulate.whatif.playback.Snapshot.Target;
import org.quorate.text.Folds;
import org.quorate.text.Sentence;

/// Fencing at a moment: of each lost node by whom and how, or why not.
final class Fences {

    private Fences() {
    }

    static List<Row> of(Snapshot snapshot, Folding folding) {
        SimilarResults similarity = new SimilarResults(snapshot.facts(), snapshot.outcome());
        List<Row> rows = new ArrayList<>();
        for (List<Target> similar : Folds.of(snapshot.targets(), target -> similarity.key(target.fencing()))) {
            // A node that is fenced already must not stand for those that still wait.
            Map<Progress, List<Target>> byProgress =
                    similar.stream().collect(Collectors.groupingBy(Target::progress, LinkedHashMap::new, Collectors.toList()));
            for (List<Target> targets : byProgress.values()) {
                rows.addAll(folding.similar(targets, "node", target -> target.fencing().node(), target -> verdict(snapshot, target)));
            }
        }
        for (List<GuestTarget> similar : Folds.of(snapshot.guestTargets(),
                guest -> List.of(similarity.key(guest.fencing()), guest.progress()))) {
            rows.addAll(folding.similar(similar, "node", guest -> guest.fencing().label(), guest -> verdict(snapshot, guest)));
        }
        return rows;
    }

    private static Verdict verdict(Snapshot snapshot, GuestTarget target) {
        GuestFencing guest = target.fencing();
        String at = StandingsReading.clock(snapshot.since() + target.at());
        List<String> lines = List.of(Sentence.capitalised(guest.how()));
        if (target.progress() == Progress.UNNOTICED) {
            return new Verdict(Sign.WAITING, guest.label() + " is lost; not detected yet", List.of());
        } else if (target.progress() == Progress.WAITING) {
            return new Verdict(Sign.WAITING, "%s waits for fencing until %s".formatted(guest.label(), at), lines);
        } else if (!guest.isPossible()) {
            return new Verdict(Sign.ERROR, guest.label() + " cannot be fenced", lines);
        }
        Optional<String> miss = snapshot.outcome().miss(guest);
        if (miss.isPresent()) {
            return missed(guest.label(), at, lines, miss.get());
        }
        Sign sign = guest.method() == GuestFencing.Method.ASSUMED ? Sign.WARNING : Sign.OK;
        return new Verdict(sign, "%s is fenced at %s".formatted(guest.label(), at), lines);
    }

    private static Verdict verdict(Snapshot snapshot, Target target) {
        if (target.progress() == Progress.UNNOTICED) {
            return new Verdict(Sign.WAITING, target.fencing().node() + " is lost; not detected yet", List.of());
        }
        String at = StandingsReading.clock(snapshot.since() + target.at());
        FencingOutcome fencing = target.fencing();
        List<String> lines = new ArrayList<>();
        if (fencing.possible()) {
            lines.add(how(fencing));
        }
        fencing.tried().forEach(tried -> lines.add(sentence(tried)));
        if (fencing.tried().isEmpty()) {
            lines.add(sentence(fencing.why()));
        }
        if (target.progress() != Progress.SETTLED) {
            return new Verdict(Sign.WAITING, "%s waits for fencing until %s".formatted(fencing.node(), at), lines);
        }
        if (snapshot.outcome().isSelfFencing(fencing)) {
            return new Verdict(Sign.ERROR, "%s self-fences at %s".formatted(fencing.node(), at), lines);
        }
        Optional<String> miss = snapshot.outcome().miss(fencing);
        if (miss.isPresent()) {
            return missed(fencing.node(), at, lines, miss.get());
        }
        return fencing.possible() ? new Verdict(Sign.OK, "%s is fenced at %s".formatted(fencing.node(), at), lines)
                : new Verdict(Sign.ERROR, fencing.node() + " cannot be fenced", lines);
    }

    private static Verdict missed(String node, String at, List<String> lines, String reason) {
        return new Verdict(Sign.ERROR, "%s only counts as fenced at %s".formatted(node, at),
                Stream.concat(lines.stream(), Stream.of(sentence(reason))).toList());
    }

    /// With a capital letter where it begins with one of our own words: a name stays as it is written.
    private static String sentence(String clause) {
        return clause.startsWith("level ") || clause.startsWith("the ") ? Sentence.capitalised(clause) : clause;
    }

    private static String how(FencingOutcome fencing) {
        return "By %s%s%s".formatted(fencing.doer(), fencing.level().map(level -> ", level " + level).orElse(""),
                fencing.isReset() ? "" : fencing.by().isEmpty() ? ": the node is assumed fenced when the timeout expires" : fencing.devices().isEmpty() ? "" : ": " + String.join(" + ", fencing.devices()));
    }
}
