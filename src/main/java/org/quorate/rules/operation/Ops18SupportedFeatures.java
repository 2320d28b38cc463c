package org.quorate.rules.operation;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.software.PacemakerVersion;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterElement;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.ElementId;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.OptionHistory;
import org.quorate.model.OptionHistory.Kind;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

/// OPS-02 reports the cluster properties of other versions, and OPS-09 a delay for each node.
final class Ops18SupportedFeatures extends BuiltInRule {

    private record Setting(Kind kind, String name, String value) {
    }

    Ops18SupportedFeatures() {
        super(declare("OPS-18").inputs(RequiredInputs.CIB.only()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.version().isKnown()) {
            return Stream.empty();
        }
        Topology topology = facts.withIgnoredSettings();
        Stream<Setting> defaults = Stream.concat(settings(Kind.META, topology.cluster().resourceDefaults()),
                settings(Kind.OPERATION, topology.cluster().operationDefaults()));
        return Stream.concat(problems(facts.version(), defaults, "the defaults"),
                topology.all(ClusterElement.class).flatMap(each -> problems(facts.version(), settings(each), each.name(), each.id())));
    }

    private static Stream<Problem> problems(PacemakerVersion version, Stream<Setting> settings, String owner, ElementId... subjects) {
        return settings.distinct().flatMap(setting -> OptionHistory.missingIn(version, setting.kind(), setting.name(), setting.value())
                .map(entry -> Problem.of("Pacemaker %s does not support %s in %s. The feature was %s."
                        .formatted(version, entry.setting(setting.value()), owner, entry.history(version)), subjects))
                .map(problem -> setting.kind() == Kind.RESOURCE ? problem.withCase("resource").as(Severity.ERROR)
                        : problem.withCase("option").at(setting.name(), setting.value()))
                .stream());
    }

    private static Stream<Setting> settings(ClusterElement element) {
        Stream<Setting> own = switch (element) {
            case Primitive primitive -> Stream.concat(Stream.of(new Setting(Kind.RESOURCE, "class", primitive.agent().standard())),
                    primitive.operations().stream().flatMap(Ops18SupportedFeatures::settings));
            case Bundle bundle -> Stream.of(new Setting(Kind.RESOURCE, "container", bundle.container().engine()));
            case ColocationConstraint colocation ->
                    colocation.influence().stream().map(on -> new Setting(Kind.COLOCATION, "influence", on));
            default -> Stream.empty();
        };
        return element instanceof Resource resource ? Stream.concat(own, settings(Kind.META, resource.metaAttributes())) : own;
    }

    private static Stream<Setting> settings(Operation operation) {
        return Stream.concat(settings(Kind.OPERATION, operation.meta()),
                operation.options().entrySet().stream().map(option -> new Setting(Kind.OPERATION, option.getKey(), option.getValue())));
    }

    private static Stream<Setting> settings(Kind kind, List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.pairs().stream()).map(pair -> new Setting(kind, pair.name(), pair.text().orElse("")));
    }
}
