package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Says which services a change script interrupts in spite of its stages.
public final class Interruptions {

    private static final int NAMED = 6;

    private Interruptions() {
    }

    /// Returns the sentences for two designs without a cluster status; empty if the script interrupts nothing.
    public static List<String> of(Design before, Design after, List<ObjectChange> changes, List<Hazard> hazards) {
        Alignment aligned = Alignment.of(before, after, changes);
        ResourceMoves moves = new ResourceMoves(Facts.of(aligned.before().topology()), Facts.of(aligned.after().topology()));
        return sentences(moves.all(), before.topology(), hazards);
    }

    /// Fence devices do not count: they fence wherever they run.
    static List<ResourceMove> among(List<ResourceMove> moves, Topology before) {
        Set<String> devices = before.fenceDevices().map(Element::name).collect(Collectors.toSet());
        return moves.stream().filter(move -> move.interrupts() && !devices.contains(move.resource())).toList();
    }

    static List<String> sentences(List<ResourceMove> moves, Topology before, List<Hazard> hazards) {
        List<String> sentences = new ArrayList<>();
        if (hazards.stream().anyMatch(Hazard::isStop)) {
            sentences.add("This change stops the whole cluster.");
        }
        List<ResourceMove> interruptions = among(moves, before);
        List<String> actions = new ArrayList<>();
        for (ResourceMove.Kind kind : ResourceMove.Kind.values()) {
            List<String> names = interruptions.stream().filter(move -> move.kind() == kind).map(ResourceMove::resource).distinct().toList();
            if (!names.isEmpty()) {
                actions.add(kind.word().toLowerCase(Locale.ROOT) + "s " + Names.listed(names, NAMED));
            }
        }
        if (!actions.isEmpty()) {
            long count = interruptions.stream().map(ResourceMove::resource).distinct().count();
            sentences.add("This change interrupts %s: Pacemaker %s.".formatted(Count.of(count, "resource"), String.join("; ", actions)));
        }
        return sentences;
    }
}
