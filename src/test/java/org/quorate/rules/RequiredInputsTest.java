package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.finding.Finding;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;
import org.quorate.model.Elements;
import org.quorate.model.Topology;
import org.quorate.rules.catalogue.RuleCatalogue;

class RequiredInputsTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    /// The same cluster from files that name none of its cluster nodes.
    static Design withoutNodes(Design design) {
        Topology topology = design.topology();
        return design.withTopology(topology.withCluster(topology.cluster().withUnknown(List.of(ClusterPart.NODES)))
                .withElements(Elements.of(topology.elements().stream().filter(element -> !(element instanceof ClusterNode)).toList())));
    }

    @ParameterizedTest
    @MethodSource("org.quorate.rules.RemedyLawTest#clusters")
    void nodesThatAreNotKnownAreNotTakenForNone(Path cluster) throws Exception {
        RemedyLawTest.read(cluster).ifPresent(design -> assertThat(CHECKER.check(withoutNodes(design)).findings()).extracting(Finding::rule)
                .isSubsetOf(CHECKER.check(design).findings().stream().map(Finding::rule).toList()));
    }
}
