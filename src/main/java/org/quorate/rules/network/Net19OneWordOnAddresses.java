package org.quorate.rules.network;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;

/// Up to corosync 2.4.2 the first address in the network of `bindnetaddr` is taken, which can be a floating one.
final class Net19OneWordOnAddresses extends BuiltInRule {

    private static final String OPTION = "bindnetaddr";
    private static final Edit REMOVE = Edit.of("Remove " + OPTION, design -> Changes.corosync(design,
            corosync -> corosync.withLinks(corosync.links().stream().map(Net19OneWordOnAddresses::without).toList())));

    private static Corosync.Link without(Corosync.Link link) {
        Map<String, String> options = new HashMap<>(link.options());
        options.remove(OPTION);
        return options.size() == link.options().size() ? link : new Corosync.Link(link.number(), link.network(), options);
    }

    Net19OneWordOnAddresses() {
        super(declare("NET-19").coverage(Coverage.WARNINGS));
    }

    /// Every Pacemaker 2 has a later corosync beside it.
    private static boolean isEarly(Facts facts) {
        return facts.software().isCorosync2() && !facts.version().isAtLeast("2");
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<String> written = facts.topology().cluster().corosync().links().stream()
                .flatMap(link -> Stream.ofNullable(link.options().get(OPTION))).toList();
        boolean isListed = facts.topology().all(ClusterNode.class).anyMatch(node -> !node.addresses().isEmpty());
        if (written.isEmpty() || !isListed) {
            return Stream.empty();
        }
        Problem problem =
                Problem.of("%s is set to %s, although the node list already specifies the node addresses."
                        .formatted(OPTION, String.join(" and ", written)))
                        .at(OPTION);
        if (isEarly(facts) && facts.topology().all(ClusterNode.class).anyMatch(node -> node.addresses().containsAll(written))) {
            return Stream.of(problem.because("Corosync prefers an exact match, so this is safe if each node's file has its own address.")
                    .as(Severity.INFO).fix(REMOVE));
        }
        return Stream.of((isEarly(facts)
                ? problem.because("Corosync before 2.4.3 binds to the first address in that network, which can be a floating IP address.")
                : problem.because("Corosync uses the node list and logs a warning at each start.").as(Severity.INFO)).fix(REMOVE));
    }
}
