package org.quorate.diff;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Routes;
import org.quorate.finding.Severity;
import org.quorate.model.PhysicalElement;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.text.Ranges;

/// Compares the redundancy of each flow in two designs. Moving a single cable, or drawing one that was unknown, changes nothing.
final class SecondPaths {

    static final String KEY = "second paths ";

    private enum Layer {
        PORT, SWITCH, SITE_LINK, COPY
    }

    /// Identifies flows that replace each other, across designs.
    private record Need(Purpose purpose, String source, String subject, String destination) {

        static Need of(Flow flow) {
            boolean hasCopies = flow.purpose() == Purpose.STORAGE || flow.purpose() == Purpose.SBD;
            return new Need(flow.purpose(), flow.source().name(), flow.purpose() == Purpose.MEMBERSHIP ? "" : flow.subject(),
                    hasCopies ? "" : flow.destinations().getFirst().name());
        }
    }

    private final Topology topology;
    private final Map<Need, List<List<Part>>> chains = new LinkedHashMap<>();

    private SecondPaths(Facts facts) {
        topology = facts.topology();
        Flows.of(facts).all().filter(flow -> flow.purpose() != Purpose.ADMINISTRATION && flow.purpose() != Purpose.DLM)
                .forEach(flow -> chains.computeIfAbsent(Need.of(flow), _ -> new ArrayList<>()).addAll(Routes.of(facts).of(flow).chains()));
    }

    static Stream<Consequence> between(Facts before, Facts after) {
        if (cabling(before).equals(cabling(after))) {
            return Stream.empty();
        }
        SecondPaths old = before.keep(SecondPaths.class, () -> new SecondPaths(before));
        SecondPaths now = after.keep(SecondPaths.class, () -> new SecondPaths(after));
        return Stream.concat(now.lacking(old, true).stream(), old.lacking(now, false).stream());
    }

    private static List<?> cabling(Facts facts) {
        return List.of(facts.topology().all(PhysicalElement.class).toList(), facts.topology().cluster().corosync().links(),
                facts.topology().quorumDevice(), facts.remotes().stream().map(Remote::writtenAddress).toList());
    }

    /// Describes the second paths that only the other design has.
    private Optional<Consequence> lacking(SecondPaths other, boolean isWorse) {
        Set<Purpose> purposes = EnumSet.noneOf(Purpose.class);
        Set<Part> exposed = new LinkedHashSet<>();
        Set<String> sources = new LinkedHashSet<>();
        for (Need need : chains.keySet()) {
            boolean differs = other.chains.containsKey(need) && !Objects.equals(chains.get(need), other.chains.get(need));
            List<Part> parts = differs ? exposed(need, other) : List.of();
            if (!parts.isEmpty()) {
                purposes.add(need.purpose());
                exposed.addAll(parts);
                sources.add(need.source());
            }
        }
        if (exposed.isEmpty()) {
            return Optional.empty();
        }
        String redundant = "a second path exists";
        String single = "no second path around " + Ranges.of(exposed.stream().map(this::name).toList());
        if (isWorse && purposes.equals(Set.of(Purpose.QUORUM_DEVICE))) {
            single += ": after such a failure, %s cannot reach the qnetd host. The votes of the cluster nodes still count"
                    .formatted(Ranges.of(List.copyOf(sources)));
        }
        return Optional.of(new Consequence(KEY + isWorse,
                purposes.stream().map(Purpose::label).collect(Collectors.joining(", ", "Paths (", ")")),
                Optional.of(Severity.WARNING).filter(_ -> isWorse), isWorse ? redundant : single, isWorse ? single : redundant,
                exposed.stream().map(Part::element).distinct().toList()));
    }

    /// Returns the parts that every path uses here, in layers where the other design has alternatives and fewer such parts.
    private List<Part> exposed(Need need, SecondPaths other) {
        List<Part> exposed = new ArrayList<>();
        for (Layer layer : Layer.values()) {
            List<Part> here = unavoidable(need, layer);
            List<Part> there = other.unavoidable(need, layer);
            List<Part> avoidable = other.used(need, layer).filter(part -> !there.contains(part)).toList();
            boolean hasFewerAlternatives = used(need, layer).count() - here.size() < avoidable.size();
            if (here.size() > there.size() && hasFewerAlternatives) {
                here.stream().filter(part -> !there.contains(part)).forEach(exposed::add);
            }
        }
        return exposed;
    }

    private List<Part> unavoidable(Need need, Layer layer) {
        return used(need, layer).filter(part -> chains.getOrDefault(need, List.of()).stream().allMatch(chain -> chain.contains(part)))
                .toList();
    }

    private Stream<Part> used(Need need, Layer layer) {
        return chains.getOrDefault(need, List.of()).stream().flatMap(List::stream).distinct().filter(part -> isIn(layer, part));
    }

    private boolean isIn(Layer layer, Part part) {
        return switch (layer) {
            case PORT -> part.aspect() == Part.Aspect.PORT;
            case SWITCH -> part.aspect() == Part.Aspect.WHOLE && topology.find(part.element(), Switch.class).isPresent();
            case SITE_LINK -> part.aspect() == Part.Aspect.CABLE || topology.find(part.element(), SiteLink.class).isPresent();
            case COPY -> topology.find(part.element(), SharedStorage.class).isPresent();
        };
    }

    private String name(Part part) {
        return part.nameIn(topology);
    }
}
