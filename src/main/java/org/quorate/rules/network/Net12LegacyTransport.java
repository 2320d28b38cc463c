package org.quorate.rules.network;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.corosync.Encryption;
import org.quorate.analysis.nodes.NodeIds;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Net12LegacyTransport extends BuiltInRule {

    static final Edit USE_KNET = Edit.of("Use knet", design -> Changes.corosync(withNodeIds(design),
            corosync -> corosync.withTransport(Optional.empty())));

    /// knet makes no node ids of addresses; those that the nodes have stay
    private static Design withNodeIds(Design design) {
        Map<ElementId, String> ids = NodeIds.of(design.topology());
        return Edit.put("", design.topology().all(ClusterNode.class).filter(node -> node.nodeId().isEmpty())
                .map(node -> node.withNodeId(Optional.of(ids.get(node.id())))).toList()).apply(design);
    }

    Net12LegacyTransport() {
        super(declare("NET-12").goalImpact(GoalImpact.HARMLESS).coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Corosync corosync = facts.topology().cluster().corosync();
        return facts.software().isCorosync2() ? refusedByVersion3(facts)
                : corosync.transport().filter(transport -> transport.equals("udp") || transport.equals("udpu")).stream()
                .map(transport -> Problem.of("Corosync uses the deprecated %s transport; expected knet.".formatted(transport))
                        .at("transport")
                        .because("This transport supports only one link and no encryption, and some builds do not include it.")
                        .fix(USE_KNET));
    }

    private static Stream<Problem> refusedByVersion3(Facts facts) {
        boolean isUdp = facts.topology().cluster().corosync().transport().isPresent();
        return Encryption.of(facts.topology()).refusal(Links.of(facts))
                .or(() -> Optional.of(Links.of(facts).transport()
                        + " supports only one link, but several are configured").filter(_ -> Links.of(facts).count() > 1))
                .filter(_ -> isUdp && facts.software().isCorosync2Guessed()).stream()
                .map(reason -> Problem.of("Corosync 3 would not start with this corosync.conf: %s.".formatted(reason)).at("transport")
                        .because(
                                "Quorate assumes corosync 2 (RHEL 7, SLES 12 and 15) for this file. Confirm with 'corosync -v'.")
                        .as(Severity.INFO));
    }
}
