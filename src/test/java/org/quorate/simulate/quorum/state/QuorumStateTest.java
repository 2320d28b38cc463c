package org.quorate.simulate.quorum.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.simulate.Status;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.quorum.state.QuorumState.Kind;

class QuorumStateTest {

    private static final String NODE3_UP = "uname=\"node3\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"";
    private static final String NODE3_DOWN = "uname='node3' in_ccm='false' crmd='offline' join='down' expected='down'";

    private static Facts lostNode(UnaryOperator<String> change) throws Exception {
        String cib = change.apply(Files.readString(Path.of("src/test/resources/cases/recovery/lost-node.xml")));
        List<NamedText> files = List.of(new NamedText("cib.xml", cib));
        return Facts.of(Importer.read(files, false).design().topology(), Status.of(Importer.status(files)));
    }

    @Test
    void aLostNodeLeavesNoSpareVote() throws Exception {
        QuorumState quorum = QuorumState.of(lostNode(UnaryOperator.identity()));

        assertThat(quorum.headline()).isEqualTo("Has quorum: 2 of 3 votes, none spare, assuming default settings.");
        assertThat(quorum.details()).containsExactly("node2 does not vote.", "Quorum requires 2 votes: no cluster node may fail.");
        assertThat(quorum.table().byLoss()).extracting(QuorumTable.Row::lost).containsExactly("host node1", "host node3");
        assertThat(quorum.table().byLoss()).noneMatch(QuorumTable.Row::quorate);
    }

    @Test
    void withAllNodesUpTheStatusDoesNotCount() throws Exception {
        QuorumState quorum = QuorumState.of(lostNode(UnaryOperator.identity()).withoutStatus());

        assertThat(quorum.brief()).isEqualTo("3 of 3 votes, 1 spare (assumed)");
        assertThat(quorum.table().byLoss()).hasSize(3).allMatch(QuorumTable.Row::quorate);
    }

    @Test
    void twoNodesAreAssumedToHaveTwoNode() throws Exception {
        QuorumState quorum =
                QuorumState.of(lostNode(cib -> cib.replaceAll("<node(_state)? id=\"3\"[^>]*/>|<rsc_location [^>]*node3\"[^>]*/>", "")));

        assertThat(quorum.headline()).isEqualTo("Has quorum: 1 of 2 votes, none spare, assuming default settings.");
        assertThat(quorum.missingFile().orElseThrow()).endsWith("and two_node.");
    }

    @Test
    void oneOfTwoNodesWithoutQuorumWaitsForTheOther() throws Exception {
        QuorumState quorum = QuorumState.of(lostNode(cib -> cib.replace("have-quorum=\"1\"", "have-quorum='0'")
                .replaceAll("<node(_state)? id=\"3\"[^>]*/>|<rsc_location [^>]*node3\"[^>]*/>", "")));

        assertThat(quorum.headline()).startsWith("No quorum: 1 of 2 votes, assuming");
        assertThat(quorum.details()).anyMatch(sentence -> sentence.startsWith("wait_for_all"));
    }

    @Test
    void aStatusWithQuorumIsNotContradicted() throws Exception {
        QuorumState quorum = QuorumState.of(lostNode(cib -> cib.replace(NODE3_UP, NODE3_DOWN)));

        assertThat(quorum.kind()).isEqualTo(Kind.REPORTED);
        assertThat(quorum.headline()).startsWith("Has quorum according to the status: 1 of 3 votes");
        assertThat(quorum.dispute().orElseThrow()).startsWith("The status reports quorum, but default settings require 2 votes.");
    }

    @Test
    void aStatusWithoutQuorumIsNotContradicted() throws Exception {
        UnaryOperator<String> withoutQuorum = cib -> cib.replace("have-quorum=\"1\"", "have-quorum=\"0\"");

        assertThat(QuorumState.of(lostNode(withoutQuorum)).headline()).startsWith("No quorum according to the status: 2 of 3 votes");
        assertThat(QuorumState.of(lostNode(cib -> withoutQuorum.apply(cib).replace(NODE3_UP, NODE3_DOWN))).headline())
                .startsWith("No quorum: 1 of 3 votes, 2 required");
    }

    @Test
    void anUncleanMemberVotesButIsNotSpare() throws Exception {
        QuorumState quorum = QuorumState.of(lostNode(cib -> cib.replace("uname=\"node2\" in_ccm=\"false\"",
                "uname='node2' in_ccm='true'")));

        assertThat(quorum.count()).isEqualTo("3 of 3 votes, but no node may fail");
        assertThat(quorum.details().getFirst()).startsWith("Predictions do not count node2");
    }

    @Test
    void aDesignAssumesNothing() {
        QuorumState quorum = QuorumState.of(Designs.cluster().nodes(5).facts());

        assertThat(quorum.headline()).isEqualTo("Has quorum: 5 of 5 votes, 2 spare.");
        assertThat(quorum.missingFile()).isEmpty();
    }
}
