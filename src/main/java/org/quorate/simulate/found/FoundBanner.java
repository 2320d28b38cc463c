package org.quorate.simulate.found;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.quorate.simulate.found.FoundEntry.Kind;
import org.quorate.simulate.found.RecoveryOutlook.Remark;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// Tells a [FoundState] in two lines. Where names do not fit they are counted, because the details have all of them.
///
/// @param next what Pacemaker does; empty if nothing is pending
public record FoundBanner(String state, String next) {

    private static final int MOST_NAMES = 4;
    /// These follow from an entry above them, and the second line tells how they end.
    private static final Set<Kind> CONSEQUENCES = Set.of(Kind.BLOCKED, Kind.ON_UNCLEAN_NODE, Kind.LOST_INSTANCE);

    /// @param fits whether a line has room
    public static FoundBanner of(FoundState found, Predicate<String> fits) {
        boolean isNextWhole = fits.test(String.join(" ", next(found.recovery(), 0)));
        Set<Kind> omitted = isNextWhole ? CONSEQUENCES : Set.of();
        return new FoundBanner(fitted(most -> state(found, omitted, most), fits), fitted(most -> next(found.recovery(), most), fits));
    }

    /// @param sentences for the most names in a list, the worst first
    private static String fitted(IntFunction<List<String>> sentences, Predicate<String> fits) {
        for (int most = MOST_NAMES; most > 0; most--) {
            String line = String.join(" ", sentences.apply(most));
            if (line.isEmpty() || fits.test(line)) {
                return line;
            }
        }
        List<String> kept = new ArrayList<>(sentences.apply(0));
        String line = String.join(" ", kept);
        while (!fits.test(line) && !kept.isEmpty()) {
            kept.removeLast();
            line = kept.isEmpty() ? "See the details." : String.join(" ", kept) + " More in the details.";
        }
        return line;
    }

    private static List<String> state(FoundState found, Set<Kind> omitted, int most) {
        if (found.entries().isEmpty()) {
            return List.of(found.headline());
        }
        List<FoundEntry> causes = found.entries().stream().filter(entry -> !omitted.contains(entry.kind()))
                .filter(entry -> !found.hasFailure() || entry.kind().isFailure() || entry.kind() == Kind.STOPPED).toList();
        List<String> sentences = new ArrayList<>();
        for (List<FoundEntry> alike : Groups.of(causes.isEmpty() ? found.entries() : causes, FoundEntry::kind)) {
            Kind kind = alike.getFirst().kind();
            boolean isConnection = kind == Kind.CONNECTION_FAILED;
            List<String> names = alike.stream().flatMap(entry -> entry.subjects().stream()).distinct()
                    .filter(name -> !isConnection || found.fencing(name).isEmpty()).toList();
            if (kind == Kind.NO_QUORUM || !names.isEmpty()) {
                sentences.add(kind.sentence(Names.orCounted(names, most, isConnection || kind.isAboutNodes() ? "node" : "resource"),
                        names.size()));
            }
        }
        return sentences;
    }

    private static List<String> next(RecoveryOutlook recovery, int most) {
        List<String> sentences = new ArrayList<>(recovery.sentences((names, noun) -> Names.orCounted(names, most, noun)));
        boolean assumesScore = false;
        for (Remark remark : recovery.remarks()) {
            assumesScore |= remark.kind() == Remark.Kind.SCORE_ASSUMED;
            if (remark.kind() == Remark.Kind.PRIMARY_LOST || remark.kind() == Remark.Kind.DETOUR) {
                sentences.add(remark.text());
            }
        }
        if (!sentences.isEmpty()) {
            String fencing = recovery.fenced().isEmpty() ? "" : "fencing succeeds";
            String conditions = assumesScore ? fencing + (fencing.isEmpty() ? "" : " and ") + "promotion scores are set" : fencing;
            sentences.set(0, (conditions.isEmpty() ? "Next: " : "Next, if " + conditions + ": ") + sentences.getFirst());
        }
        return sentences;
    }
}
