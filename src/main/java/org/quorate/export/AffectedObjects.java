package org.quorate.export;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Primitive;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.reach.Unavailable;

/// Lists what a what-if affects: the failed objects, the resources that stop or move, and the nodes that these leave and reach.
/// All steps of an outcome have the same list, so that a picture keeps its frame during playback.
public final class AffectedObjects {

    private static final Set<Part.Aspect> CABLED = Set.of(Part.Aspect.PORT, Part.Aspect.LINK, Part.Aspect.CABLE, Part.Aspect.GATEWAY);

    private final Facts facts;
    private final Set<ElementId> objects = new LinkedHashSet<>();

    private AffectedObjects(Facts facts) {
        this.facts = facts;
    }

    /// Returns the objects that a picture frames: those selected, and those affected if the area allows that.
    public static Set<ElementId> framed(Optional<Snapshot> step, ExportOptions options, PictureArea area) {
        Set<ElementId> framed = new LinkedHashSet<>(options.select());
        step.filter(_ -> area.frames()).ifPresent(now -> framed.addAll(of(now)));
        return framed;
    }

    public static Set<ElementId> of(Snapshot step) {
        AffectedObjects affected = new AffectedObjects(step.facts());
        step.past().forEach(affected::add);
        affected.add(step.outcome());
        return affected.objects;
    }

    /// Whether the cables help to explain a step: the network itself has failed, or it separates nodes that still run.
    static boolean involvesNetwork(Snapshot step) {
        return Stream.concat(step.past().stream(), Stream.of(step.outcome())).anyMatch(outcome -> involvesNetwork(outcome, step.facts()));
    }

    private static boolean involvesNetwork(Outcome outcome, Facts facts) {
        Set<Part> dead = outcome.dead().stream().map(Death::part).collect(Collectors.toSet());
        for (Death death : outcome.dead()) {
            Element element = facts.topology().find(death.part().element()).orElse(null);
            boolean isDevice = element instanceof Switch || element instanceof Network || element instanceof SiteLink;
            boolean isWithPlace = element != null && PlaceTree.place(element).map(Part::of).filter(dead::contains).isPresent();
            if ((isDevice && !isWithPlace) || (death.cause().isEmpty() && CABLED.contains(death.part().aspect()))) {
                return true;
            }
        }
        boolean fencesRunningNode = outcome.fenced().stream().flatMap(fencing -> facts.nodes().find(fencing.node()).stream())
                .anyMatch(node -> !dead.contains(Part.of(node.machine().orElse(node.element()))));
        return fencesRunningNode || outcome.partitions().size() > 1 || !outcome.unavailable().isEmpty();
    }

    private void add(Outcome outcome) {
        outcome.dead().forEach(death -> objects.add(death.part().element()));
        outcome.fenced().forEach(fencing -> addNode(fencing.node()));
        outcome.after().down().forEach(this::addNode);
        outcome.after().standby().forEach(this::addNode);
        outcome.after().maintenance().forEach(this::addNode);
        if (outcome.partitions().size() > 1 || outcome.partitions().stream().anyMatch(partition -> !partition.acts())) {
            outcome.partitions().forEach(partition -> partition.nodes().forEach(this::addNode));
        }
        for (Unavailable service : outcome.unavailable()) {
            addNode(service.node());
            addResource(service.instance());
        }
        for (Fate fate : outcome.fates()) {
            boolean isFenceDevice = facts.resources().find(fate.resource())
                    .filter(resource -> resource instanceof Primitive primitive && facts.isFenceDevice(primitive)).isPresent();
            if (fate.turn() != Turn.KEPT && fate.turn() != Turn.IDLE && !isFenceDevice) {
                fate.from().ifPresent(this::addNode);
                fate.to().ifPresent(this::addNode);
                addResource(fate.instance());
            }
        }
    }

    /// The instance of a clone is no object; its node represents it.
    private void addResource(String instance) {
        facts.resources().find(instance).ifPresent(resource -> objects.add(resource.id()));
    }

    private void addNode(String name) {
        facts.nodes().find(name).ifPresent(node -> objects.add(node.machine().orElse(node.element())));
    }
}
