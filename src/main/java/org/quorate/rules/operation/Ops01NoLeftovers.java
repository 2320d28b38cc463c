package org.quorate.rules.operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.CibBoolean;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.NvSet;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Unmanaged;
import org.quorate.text.Names;

final class Ops01NoLeftovers extends BuiltInRule {

    Ops01NoLeftovers() {
        super(declare("OPS-01").coverage(Coverage.WARNINGS).goalImpact(GoalImpact.SIMULATED).traits(Trait.ENDS_MAINTENANCE)
                .fixExemption(FixExemption.LIFTS_LEFTOVER_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean isLive = facts.topology().cluster().property("dc-version").isPresent();
        Stream<Problem> properties = Stream.of("maintenance-mode", "stop-all-resources")
                .filter(name -> facts.topology().cluster().property(name).filter(CibBoolean::isTrue).isPresent())
                .map(name -> ending(isLive, Remedy.removeProperty(name), Problem.of("The cluster property %s is true.".formatted(name))
                        .withCase(name.equals("maintenance-mode") ? "maintenance" : "stopped").at(name)
                        .because(name.equals("maintenance-mode") ? "Pacemaker does not monitor, start or recover any resource."
                                : "Pacemaker keeps all resources stopped.")));
        Stream<Problem> nodes = facts.topology().elements().stream().flatMap(element -> switch (element) {
            case ClusterNode node -> attributes(node, node.name(), node.attributes(), isLive);
            case RemoteNodeEntry entry -> attributes(entry, entry.name(), entry.attributes(), isLive);
            default -> Stream.empty();
        });
        return Stream.of(properties, defaults(facts, isLive), nodes, resources(facts, isLive)).flatMap(problems -> problems);
    }

    /// @param isLive whether a running cluster wrote the configuration; only its operators know whether their work is finished
    private static Problem ending(boolean isLive, Edit end, Problem problem) {
        return isLive ? problem.choice(end) : problem.fix(end);
    }

    private static Stream<Problem> defaults(Facts facts, boolean isLive) {
        List<NvSet> defaults = facts.topology().cluster().resourceDefaults();
        if (!Unmanaged.isSaidIn(defaults)) {
            return Stream.empty();
        }
        List<Resource> all = facts.resources().topLevel().toList();
        List<String> affected = facts.resources().all().filter(resource -> Unmanaged.isByDefault(facts, resource))
                .map(resource -> facts.resources().outermost(resource).name()).distinct().toList();
        boolean isAll = affected.size() == all.size();
        if (affected.isEmpty() && !isAll) {
            return Stream.empty();
        }
        Problem problem = Problem.of("The resource defaults make %s unmanaged.".formatted(isAll ? "all resources" : Names.first(affected, 3)))
                .withCase("unmanaged").at(Unmanaged.option(defaults))
                .because("Pacemaker does not start or recover a resource unless it overrides this default.");
        Edit end = Edit.of("Manage resources by default",
                design -> Changes.cluster(design, each -> each.withResourceDefaults(Unmanaged.without(each.resourceDefaults()))));
        return Stream.of(ending(isLive, end, isAll ? problem : problem.as(Severity.WARNING)));
    }

    /// FEN-08 speaks of the machines of guest nodes
    private static Stream<Problem> resources(Facts facts, boolean isLive) {
        Set<Resource> guests = facts.nodes().of(Node.Kind.GUEST).flatMap(guest -> facts.topology().find(guest.element(), Resource.class).stream())
                .flatMap(machine -> Stream.of(machine, facts.resources().outermost(machine))).collect(Collectors.toSet());
        return facts.resources().all().filter(resource -> Unmanaged.isSaidIn(resource.metaAttributes()) && !guests.contains(resource))
                .map(resource -> ending(isLive, Unmanaged.end(resource), Problem.of("%s is unmanaged.".formatted(resource.name()), resource.id())
                        .withCase("unmanaged").at(Unmanaged.option(resource.metaAttributes())).as(Severity.WARNING)
                        .because("Pacemaker does not start, stop or recover the resource.")));
    }

    private static Stream<Problem> attributes(Element element, String node, List<NvSet> attributes, boolean isLive) {
        return Stream.of("standby", "maintenance").filter(name -> NvSet.text(attributes, name).filter(CibBoolean::isTrue).isPresent())
                .map(name -> {
                    Edit end = Remedy.change("Take %s out of %s".formatted(node, name), element.id(), Element.class,
                            each -> withAttributes(each, NvSet.with(attributes, name, Optional.empty())));
                    return ending(isLive, end, Problem.of("Node %s is in %s.".formatted(node, name), element.id()).withCase(name).at(name)
                            .as(Severity.WARNING).because("The node is not available for failover."));
                });
    }

    private static Element withAttributes(Element element, List<NvSet> attributes) {
        return switch (element) {
            case ClusterNode node -> node.withAttributes(attributes);
            case RemoteNodeEntry entry -> entry.withAttributes(attributes);
            default -> element;
        };
    }
}
