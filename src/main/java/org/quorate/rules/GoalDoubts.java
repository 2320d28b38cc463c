package org.quorate.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.Resource;
import org.quorate.model.Site;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;

/// Makes a verdict unknown if an open finding can change it. Of the [Doubts], these are the errors, and the warnings of rules that
/// declare [Rule#warnsOfFailedRecovery()].
final class GoalDoubts {

    private final Facts facts;
    private final List<Doubt> doubts;
    private final Map<String, List<Doubt>> byService = new HashMap<>();

    /// @param resources the outermost resources that the finding concerns; empty: the whole cluster
    private record Doubt(Finding finding, boolean needsNodeLoss, List<Resource> resources) {
    }

    /// @param findings those that pass [#counts], the worst first
    GoalDoubts(Facts facts, List<Finding> findings) {
        this.facts = facts;
        doubts = findings.stream().flatMap(each -> each.parts().isEmpty() ? Stream.of(each) : each.parts().stream()).map(this::doubt)
                .toList();
    }

    static boolean counts(Rule rule, Severity severity, Rules known, Facts facts) {
        return !known.isCustom(rule) && !(rule instanceof GoalRule) && rule.coverage(facts).isDoubt(severity)
                && (severity == Severity.ERROR || rule.warnsOfFailedRecovery());
    }

    /// Whether the cell promises that a service survives.
    static boolean isPromise(GoalCell cell) {
        return (cell.is(GoalVerdict.MET) || cell.is(GoalVerdict.ACCEPTED))
                && cell.requirement().filter(Requirement::mustSurvive).isPresent();
    }

    GoalMatrix apply(GoalMatrix matrix) {
        List<FailureKind> fenced =
                matrix.columns().stream().filter(column -> column.hardestFencing().isPresent()).map(GoalColumn::kind).toList();
        List<GoalCell> cells =
                matrix.cells().stream().map(cell -> isPromise(cell) ? apply(cell, fenced.contains(cell.kind())) : cell).toList();
        return new GoalMatrix(matrix.columns(), cells, matrix.scenarios(), matrix.assumptions());
    }

    private GoalCell apply(GoalCell cell, boolean needsFencing) {
        return byService.computeIfAbsent(cell.service().name(), _ -> about(cell.service().resource())).stream()
                .filter(doubt -> (needsFencing || !doubt.needsNodeLoss()) && includes(cell.kind(), doubt.finding())).findFirst()
                .map(doubt -> cell.asUnknown(gap(doubt.finding()))).orElse(cell);
    }

    /// A lack of capacity after the loss of a site, rack or power source does not concern smaller failures.
    private boolean includes(FailureKind kind, Finding finding) {
        if (!lacksCapacity(finding)) {
            return true;
        }
        return switch (facts.topology().find(finding.subjects().getFirst()).orElse(null)) {
            case Site _ -> kind == FailureKind.SITE;
            case Rack _, PowerFeed _, Pdu _ -> kind == FailureKind.SITE || kind == FailureKind.RACK || kind == FailureKind.POWER;
            case null, default -> true;
        };
    }

    private static boolean lacksCapacity(Finding finding) {
        return finding.rule().equals("CAP-01") || finding.rule().equals("DOM-11");
    }

    private static GoalGap gap(Finding finding) {
        return new GoalGap("see " + finding.rule(), "The simulation does not account for %s: %s Fix or accept that finding."
                .formatted(finding.rule(), finding.message()));
    }

    private List<Doubt> about(Resource service) {
        return doubts.stream()
                .filter(doubt -> doubt.resources().isEmpty() || doubt.resources().stream().anyMatch(each -> dependsOn(service, each)))
                .toList();
    }

    private boolean dependsOn(Resource service, Resource other) {
        return service.id().equals(other.id()) || facts.colocations().follows(service, other) || facts.startOrder().isBefore(other, service)
                || facts.resources().primitives(other).anyMatch(each -> providesNode(each, service));
    }

    private boolean providesNode(Primitive provider, Resource service) {
        Optional<String> node = provider.isRemoteConnection() ? Optional.of(provider.name()) : provider.guestNode();
        return node.flatMap(facts.nodes()::find).filter(each -> facts.locations().allowed(service).contains(each)).isPresent();
    }

    private Doubt doubt(Finding finding) {
        List<Resource> named = finding.subjects().stream().flatMap(this::resourceNames)
                .flatMap(name -> facts.resources().find(name).stream()).map(facts.resources()::outermost).distinct().toList();
        List<Resource> others =
                named.stream().filter(each -> !facts.resources().primitives(each).allMatch(Primitive::isFenceDevice)).toList();
        boolean namesDevice = named.stream().flatMap(facts.resources()::primitives).anyMatch(Primitive::isFenceDevice);
        boolean needsNodeLoss = finding.rule().startsWith("FEN-") || lacksCapacity(finding) || (namesDevice && others.isEmpty());
        return new Doubt(finding, needsNodeLoss, needsNodeLoss ? List.of() : named);
    }

    /// A constraint stands for the resources that it restricts.
    private Stream<String> resourceNames(ElementId subject) {
        return switch (facts.topology().find(subject).orElse(null)) {
            case Resource resource -> Stream.of(resource.name());
            case OrderConstraint order -> Stream.of(order.then());
            case ColocationConstraint colocation -> Stream.of(colocation.resource());
            case LocationConstraint location when location.subject() instanceof LocationConstraint.Named(String name) -> Stream.of(name);
            case null, default -> Stream.empty();
        };
    }
}
