package org.quorate.app.panel.sizing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.app.document.Meaning;
import org.quorate.simulate.quorum.Tally;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.simulate.sizing.Connections;
import org.quorate.simulate.sizing.Sizing;
import org.quorate.simulate.whatif.playback.Snapshot;

/// The values of the sizing bar, for a design or a what-if step.
///
/// @param tally the votes of the quorate partition, or else of the largest; empty if no member is up
/// @param up    the members of that partition
record Figures(Sizing sizing, List<String> members, int up, Optional<Tally> tally) {

    static Figures of(Meaning meaning, Optional<Snapshot> step) {
        Facts facts = meaning.facts();
        Sizing sizing = Sizing.of(facts);
        Optional<Tally> tally = Tally.of(step.map(Snapshot::votes).orElseGet(() -> VoteState.running(VoteRules.of(facts)))).stream()
                .max(Comparator.comparing((Tally each) -> each.votes().quorate()).thenComparingInt(each -> each.votes().votes()));
        return new Figures(step.map(Connections::at).map(sizing::with).orElse(sizing),
                facts.nodes().clusterNodes().stream().map(Node::name).toList(),
                step.isEmpty() ? sizing.members() : tally.map(each -> each.here().size()).orElse(0), tally);
    }
}
