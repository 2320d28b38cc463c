package org.quorate.rules.domains;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.OutageRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Names;

/// RES-28 reports a service with one node, DOM-07 the rack of a VM, and DOM-01 a rack or switch that all cluster nodes need.
final class Dom13ServiceNodesApart extends BuiltInRule implements OutageRule {

    private static final int NAMED = 4;

    private record Confined(Resource service, List<Node> nodes, List<FailureDomain> shared) {}

    Dom13ServiceNodesApart() {
        super(declare("DOM-13").traits(Trait.NO_FAILOVER_NODE, Trait.ADVISED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<FailureDomain> racks = FailureDomains.of(facts).of(FailureDomain.Kind.RACK).toList();
        if (racks.size() < 2 && FailureDomains.of(facts).of(FailureDomain.Kind.SWITCH).count() < 2) {
            return Stream.empty();
        }
        SharedSwitches switches = new SharedSwitches(facts);
        List<Confined> all = new ArrayList<>();
        for (Services.Unit unit : Services.of(facts).units()) {
            List<Node> nodes = unit.isService() ? facts.colocations().places(unit.resource(), facts.locations()) : List.of();
            if (nodes.size() < 2 || nodes.stream().anyMatch(node -> node.kind() == Node.Kind.GUEST)) {
                continue;
            }
            List<FailureDomain> shared = new ArrayList<>();
            rack(facts, racks, unit.resource(), nodes).ifPresent(shared::add);
            switches.of(unit.resource(), nodes).forEach(id -> FailureDomains.of(facts).find(id).ifPresent(shared::add));
            if (!shared.isEmpty()) {
                all.add(new Confined(unit.resource(), nodes, shared));
            }
        }
        return Problem.byCause(all, each -> List.of(each.nodes(), each.shared()), Dom13ServiceNodesApart::problem);
    }

    private static Optional<FailureDomain> rack(Facts facts, List<FailureDomain> racks, Resource service, List<Node> nodes) {
        Optional<FailureDomain> common = racks.stream().filter(rack -> racks.size() > 1 && holds(rack, nodes)).findFirst();
        if (common.isEmpty() || !nodes.stream().allMatch(Node::isClusterNode)) {
            return common;
        }
        List<Primitive> members = facts.resources().primitives(service).toList();
        boolean isVm = Capacity.of(facts).vms().anyMatch(members::contains);
        return common.filter(rack -> !isVm && !holds(rack, facts.nodes().clusterNodes()));
    }

    private static boolean holds(FailureDomain rack, List<Node> nodes) {
        return nodes.stream().allMatch(node -> node.machine().filter(rack.machines()::contains).isPresent());
    }

    private static Problem problem(List<Confined> same) {
        Confined first = same.getFirst();
        List<String> services = same.stream().map(each -> each.service().name()).toList();
        List<String> nodes = first.nodes().stream().map(Node::name).toList();
        List<String> shared = first.shared().stream().map(FailureDomain::toString).toList();
        List<ElementId> subjects =
                Stream.concat(same.stream().map(each -> each.service().id()), first.shared().stream().map(FailureDomain::element)).toList();
        String message = "%s can run only on %s, which share %s.".formatted(Names.listed(services, NAMED), Names.listed(nodes, NAMED),
                Names.listed(shared));
        return Problem.of(message, subjects)
                .because("If %s fails, none of these nodes can take over.".formatted(String.join(" or ", shared)));
    }
}
