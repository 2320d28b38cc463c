package org.quorate.rules.resources;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Constraint;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.FixExemption;
import org.quorate.rules.Problem;
import org.quorate.simulate.eligibility.Admission;

final class Res28SomewhereElseToGo extends BuiltInRule {

    private static final int CHOICES = 3;

    Res28SomewhereElseToGo() {
        super(declare("RES-28").coverage(Coverage.WARNINGS).traits(Trait.ONE_PLACE).fixExemption(FixExemption.LIFTS_REPORTED_BAN));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (facts.nodes().clusterNodes().size() < 2) {
            return Stream.empty();
        }
        Map<Resource, Node> tied = new LinkedHashMap<>();
        facts.resources().topLevel().filter(resource -> isService(facts, resource))
                .forEach(resource -> only(facts, resource).ifPresent(node -> tied.put(resource, node)));
        return tied.entrySet().stream()
                .filter(own -> tied.entrySet().stream().noneMatch(other -> !other.getValue().equals(own.getValue())
                        && service(facts, other.getKey(), other.getValue()).equals(service(facts, own.getKey(), own.getValue()))))
                .map(entry -> problem(facts, entry.getKey(), entry.getValue()));
    }

    private static Problem problem(Facts facts, Resource resource, Node node) {
        Problem problem = Problem.of("%s can run only on %s, so it cannot fail over.".formatted(resource.name(), node.name()),
                Stream.concat(Stream.of(resource.id()), facts.locations().of(resource).stream().map(Constraint::id)).toList());
        if (yieldsToPromotion(facts, resource)) {
            return problem.because("Its constraints already stop the resource when another service takes over the node.").as(Severity.INFO);
        }
        for (AttributeTypo typo : AttributeTypo.excluding(facts, resource).stream().limit(CHOICES).toList()) {
            problem = problem.because(typo.text()).choice(typo.correction());
        }
        for (Edit edit : facts.wantsFixes() ? failoverNodes(facts, resource, node) : List.<Edit>of()) {
            problem = problem.choice(edit);
        }
        return facts.nodes()
                .setAside(facts.locations().allowed(resource).stream().filter(other -> !other.equals(node)).map(Node::name).toList())
                .map(problem::because).orElse(problem);
    }

    /// Whether the resource only uses a standby node until a takeover, as a test database beside a replica does.
    private static boolean yieldsToPromotion(Facts facts, Resource resource) {
        return facts.startOrder().orders().stream().anyMatch(order -> order.first().equals(resource.name())
                && order.firstAction().equals(Optional.of("stop")) && order.waitingAction().equals("promote"))
                && facts.colocations().all().stream()
                        .anyMatch(each -> each.resource().equals(resource.name()) && each.weight() <= -Score.LIMIT);
    }

    private static List<Edit> failoverNodes(Facts facts, Resource resource, Node present) {
        Admission admission = new Admission(facts, resource);
        return admission.failoverNodes(present, present.kind()).flatMap(node -> admission.adding(List.of(node)).stream()).limit(CHOICES)
                .toList();
    }

    /// the one node that a resource has; none where it has several, or a guest node, which moves.
    /// OPS-03 speaks of what commands have left behind, and OPS-01 of a standby that alone leaves one node
    private static Optional<Node> only(Facts facts, Resource resource) {
        List<Node> allowed = facts.locations().allowed(resource);
        List<Node> working =
                allowed.size() == 1 ? allowed : allowed.stream().filter(node -> facts.nodes().takesOver(node.name())).limit(2).toList();
        if (working.size() != 1 || facts.locations().of(resource).stream().anyMatch(Constraint::isLeftByCommand)) {
            return Optional.empty();
        }
        boolean isKeptAway = allowed.size() == 1
                || facts.nodes().clusterNodes().stream().anyMatch(node -> facts.nodes().takesOver(node.name()) && !allowed.contains(node));
        return Optional.of(working.getFirst()).filter(node -> isKeptAway && node.kind() != Node.Kind.GUEST && exists(facts, node));
    }

    /// Pacemaker creates no remote node from a group member (REM-07), and ignores the constraints that name the node.
    private static boolean exists(Facts facts, Node node) {
        return node.isClusterNode() || facts.resources().groupOf(node.name()).isEmpty();
    }

    /// What a resource does: where two do the same on different nodes, each stands in for the other.
    private static List<List<?>> service(Facts facts, Resource resource, Node node) {
        boolean isLocal = !facts.locations().isLookedForEverywhere(resource);
        return facts.resources().primitives(resource)
                .<List<?>>map(primitive -> List.of(primitive.agent(), parameters(primitive, node, isLocal))).toList();
    }

    /// Masks the name of the resource's own node, in which copies for several nodes differ. As part of a longer value, such as a path,
    /// the name marks a copy only if the resource is not probed on other nodes.
    private static Set<String> parameters(Primitive primitive, Node node, boolean isLocal) {
        String name = Pattern.quote(node.name());
        Pattern own = Pattern.compile(isLocal ? "(?<!\\p{Alnum})" + name + "(?!\\p{Alnum})" : "^" + name + "$", Pattern.CASE_INSENSITIVE);
        return primitive.instanceAttributes().stream().flatMap(set -> set.pairs().stream())
                .map(pair -> pair.name() + "=" + own.matcher(pair.text().orElse("")).replaceAll("#uname")).collect(Collectors.toSet());
    }

    /// the instances of a clone do not move, but a promoted one needs another to take its place; other rules speak of fence devices and
    /// connections
    private static boolean isService(Facts facts, Resource resource) {
        return !(resource instanceof Clone clone && !clone.isPromotable()) && !(resource instanceof Bundle)
                && facts.resources().primitives(resource).findAny().isPresent()
                && facts.resources().primitives(resource)
                        .noneMatch(primitive -> facts.isFenceDevice(primitive) || facts.isRemoteConnection(primitive));
    }
}
