package org.quorate.app.panel.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.simulate.quorum.QuorumTable;

class QuorumWordsTest {

    @Test
    void saysHowManyMayFail() {
        assertThat(words(Designs.cluster().nodes(5)).verdict(false)).isEqualTo("Has quorum: 5 of 5 votes, 2 spare.");
        assertThat(words(Designs.cluster().nodes(5)).state().details()).containsExactly("Quorum requires 3 votes: 2 cluster nodes may fail.");
        assertThat(words(Designs.cluster()).verdict(false)).isEqualTo("There are no cluster nodes yet.");
        assertThat(words(Designs.cluster().nodes(2).quorum("expected_votes", "8").quorum("two_node", "0")).state().isQuorate()).isFalse();
    }

    @Test
    void countsLossesUpToTheFirstThatIsTooMuch() {
        assertThat(words(Designs.cluster().nodes(5)).counts()).extracting(QuorumTable.Row::lost)
                .containsExactly("any cluster node", "any 2 cluster nodes", "any 3 cluster nodes");
        assertThat(words(Designs.cluster()).counts()).isEmpty();
    }

    private static QuorumWords words(Designs designs) {
        return new QuorumWords(designs.facts());
    }
}
