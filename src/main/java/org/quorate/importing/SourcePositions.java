package org.quorate.importing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingTarget;
import org.quorate.finding.SourceEntry;
import org.quorate.finding.SourceEntry.Kind;
import org.quorate.finding.SourceEntry.Owner;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.PhysicalElement;
import org.quorate.model.QuorumDevice;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;

/// Finds the lines of imported files that a finding concerns, among the entries that the readers recorded.
public final class SourcePositions {

    private final Topology topology;
    private final List<Supplier<List<SourceEntry>>> files;
    private @Nullable Map<Owner, List<SourceEntry>> byOwner;

    /// @param files the entries of each file, the preferred file first; most commands never ask for them
    SourcePositions(Topology topology, List<Supplier<List<SourceEntry>>> files) {
        this.topology = topology;
        this.files = List.copyOf(files);
    }

    /// Returns the finding's option, else the start of its first subject that is in a file.
    public Optional<SourceEntry> of(Finding finding) {
        return best(finding).findFirst().or(() -> subjects(finding).flatMap(List::stream).filter(SourceEntry::isStart).findFirst());
    }

    /// Whether the finding concerns a name in a command that pcs refuses for it.
    public boolean isRefusedByPcs(Finding finding) {
        return finding.has(Trait.NEEDS_PCS_FORCE) && of(finding).filter(entry -> entries(Owner.VALIDATED_COMMAND)
                .contains(SourceEntry.start(Owner.VALIDATED_COMMAND, entry.file(), entry.line()))).isPresent();
    }

    /// Returns each entry that has both the option and the value of the finding.
    public List<SourceEntry> occurrences(Finding finding) {
        return searched(finding).flatMap(List::stream)
                .filter(entry -> finding.target().match(entry.option(), entry.value()) == FindingTarget.Match.OPTION_AND_VALUE).distinct()
                .toList();
    }

    private Stream<SourceEntry> best(Finding finding) {
        return searched(finding).flatMap(entries -> finding.target().best(entries, SourceEntry::option, SourceEntry::value).stream());
    }

    private Stream<List<SourceEntry>> searched(Finding finding) {
        // a cluster option can be set for each node, such as ring0_addr
        return finding.target().object().isPresent() ? subjects(finding) : Stream.of(entries(Owner.CLUSTER), topology.all(ClusterNode.class)
                .flatMap(node -> entries(new Owner(Kind.NODE, node.name())).stream()).toList());
    }

    private Stream<List<SourceEntry>> subjects(Finding finding) {
        return finding.subjects().stream().flatMap(id -> topology.find(id).stream()).map(element -> entries(owner(element)));
    }

    private synchronized List<SourceEntry> entries(Owner owner) {
        if (byOwner == null) {
            byOwner = files.stream().flatMap(file -> file.get().stream()).collect(Collectors.groupingBy(SourceEntry::owner));
        }
        return byOwner.getOrDefault(owner, List.of());
    }

    /// An import names each machine after its node.
    private static Owner owner(Element element) {
        return switch (element) {
            case QuorumDevice _ -> Owner.QUORUM_DEVICE;
            case ClusterNode _, RemoteNodeEntry _, PhysicalElement _ -> new Owner(Kind.NODE, element.name());
            default -> new Owner(Kind.CIB_OBJECT, element.name());
        };
    }
}
