package org.quorate.app.panel.sizing;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.document.Meaning;
import org.quorate.simulate.quorum.Tally;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.sizing.Connections;
import org.quorate.simulate.sizing.Sizing;
import org.quorate.simulate.whatif.playback.Snapshot;

/// The values of the sizing bar, for a design or a what-if step.
///
/// @param tally  the votes of the quorate partition, or else of the largest; empty if no member is up
/// @param quorum of the start state
record Figures(Sizing sizing, List<String> members, Optional<Tally> tally, QuorumState quorum, boolean isStep) {

    static Figures of(Meaning meaning, Optional<Snapshot> step) {
        Facts facts = meaning.facts();
        Sizing sizing = Sizing.of(facts);
        QuorumState quorum = QuorumState.of(facts);
        return new Figures(step.map(Connections::at).map(sizing::with).orElse(sizing),
                facts.nodes().clusterNodes().stream().map(Node::name).toList(),
                step.isPresent() ? Tally.best(step.get().votes()) : quorum.tally(), quorum, step.isPresent());
    }

    /// The members of that partition.
    int up() {
        return tally.map(each -> each.here().size()).orElse(0);
    }

    boolean isQuorate() {
        return isStep ? tally.filter(each -> each.votes().quorate()).isPresent() : quorum.isQuorate();
    }

    /// Returns the words after the number of votes: `of 3, none spare (assumed)`.
    String votesNote() {
        String margin = isStep ? tally.map(each -> each.votes().quorum() + " required").orElse("no member is up") : quorum.margin();
        return "of %d, %s%s".formatted(quorum.total(), margin, quorum.assumedMark());
    }
}
