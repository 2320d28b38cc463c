package org.quorate.rules.resources;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Ownership;
import org.quorate.analysis.storage.VolumeWriters;
import org.quorate.finding.Severity;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.text.Ranges;

/// RES-17 and RES-25 say the same of virtual machines and addresses.
final class Res49OneThingOnce extends BuiltInRule {

    Res49OneThingOnce() {
        super(declare("RES-49"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<List<VolumeWriters.Conflict>> volumes = new VolumeWriters(facts).conflicts();
        Set<String> reported = volumes.stream().flatMap(List::stream).flatMap(each -> Stream.of(each.first(), each.second()))
                .map(VolumeWriters.Writer::device).collect(Collectors.toSet());
        return Stream.concat(volumes.stream().map(conflicts -> twoWriters(facts, conflicts)), twoOwners(facts, reported));
    }

    /// Reports the worst conflict of one volume.
    private static Problem twoWriters(Facts facts, List<VolumeWriters.Conflict> conflicts) {
        Placement placement = Placement.onceFenced(facts);
        for (VolumeWriters.Conflict conflict : conflicts) {
            List<String> first = mountedOn(placement, conflict.first());
            List<String> second = mountedOn(placement, conflict.second());
            List<String> nodes = Stream.concat(first.stream(), second.stream()).distinct().toList();
            if (!first.isEmpty() && !second.isEmpty() && nodes.size() > 1) {
                return twoWriters(conflict).as(Severity.ERROR)
                        .because("The file system is mounted on %s at the same time, which corrupts it.".formatted(Ranges.of(nodes)));
            }
        }
        return twoWriters(conflicts.getFirst()).because("Without a cluster file system, two writers corrupt the data.");
    }

    private static Problem twoWriters(VolumeWriters.Conflict conflict) {
        Element first = conflict.first().element();
        Element second = conflict.second().element();
        return Problem.of("%s and %s both write to %s.".formatted(first.name(), second.name(), conflict.second().device()), second.id(),
                first.id()).atValue(conflict.second().device());
    }

    private static List<String> mountedOn(Placement placement, VolumeWriters.Writer writer) {
        boolean isMount = writer.kind() == VolumeWriters.Kind.MOUNT || writer.kind() == VolumeWriters.Kind.CLUSTER_MOUNT;
        return placement.nodes().entrySet().stream()
                .filter(instance -> isMount && Assignment.resource(instance.getKey()).equals(writer.element().name()))
                .flatMap(instance -> instance.getValue().stream()).toList();
    }

    private static Stream<Problem> twoOwners(Facts facts, Set<String> reported) {
        return Ownership.of(facts, kind -> !Ownership.isClusterWide(kind)).filter(owned -> !reported.contains(owned.name()))
                .flatMap(owned -> owned.contested(facts).stream()).map(owned -> twoOwners(owned, owned.rivals(facts).findFirst()
                        .orElseThrow()));
    }

    private static Problem twoOwners(Ownership owned, Primitive other) {
        Primitive first = owned.owners().getFirst();
        Problem problem = Problem.of("%s and %s both use %s.".formatted(first.name(), other.name(), owned.kind().named(owned.name())),
                other.id(), first.id()).atValue(owned.name());
        return owned.kind() == Asset.PATH
                ? problem.withCase("mount-point").because(
                        "On one node, the second start mounts nothing, so its service uses the wrong volume.")
                : problem.because("The resources conflict: one can stop, hide or damage the service of the other.");
    }
}
