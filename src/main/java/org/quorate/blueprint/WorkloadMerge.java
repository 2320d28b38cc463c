package org.quorate.blueprint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.software.PropertyEdit;
import org.quorate.fencing.LevelFactory;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Deprecation;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Foreign;
import org.quorate.model.NaturalId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.OptionHistory;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Scenario;
import org.quorate.model.Settings;
import org.quorate.model.Tag;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;

/// Adds the objects of one expanded workload to a design, and records the changes that need confirmation.
final class WorkloadMerge {

    private final Facts facts;
    private final Set<String> taken;
    private final List<String> changes = new ArrayList<>();
    private final Map<ElementId, ElementId> ids = new HashMap<>();
    private Design result;

    WorkloadMerge(ExistingCluster existing) {
        facts = existing.facts();
        result = existing.design();
        taken = result.topology().all(ClusterElement.class).map(Element::name).collect(Collectors.toCollection(HashSet::new));
        facts.nodes().all().forEach(node -> taken.add(node.name()));
    }

    Addition of(Design expanded, Blueprint blueprint, List<String> warnings) {
        requireAddable(expanded, blueprint);
        Design workload = renamed(expanded);
        workload.topology().all(Primitive.class).forEach(this::reportDuplicate);
        Facts own = Facts.of(workload.topology());
        Set<Resource> top = new LinkedHashSet<>(own.resources().topLevel().toList());
        for (Element element : workload.topology().elements()) {
            switch (element) {
                case RemoteNodeEntry entry -> addAttributes(entry);
                case FencingLevel level when level.target() instanceof FencingLevel.NodeTarget(String node) -> extendFencing(level, node);
                case Resource resource when top.contains(resource) -> add(withDefaults(resource, workload.topology().cluster()));
                default -> add(element);
            }
        }
        String tag = free(blueprint.name().replaceAll("[^\\w.-]", "-").replaceFirst("^(?![A-Za-z_])", "workload-"));
        if (!top.isEmpty()) {
            add(new Tag(NaturalId.free(result.topology().elements(), Tag.class, tag), tag, top.stream().map(Resource::name).toList(),
                    Foreign.NONE));
        }
        pairs(workload.topology().cluster().properties()).forEach(this::setProperty);
        Stream<Scenario> scenarios = workload.scenarios().stream().map(each -> Components.with(each, "name", tag + ": " + each.name()));
        WorkloadGoals goals = new WorkloadGoals(workload, own);
        Stream<Settings.Waiver> waivers = goals.waivers()
                .map(each -> Components.with(each, "object", each.object().map(id -> ids.getOrDefault(id, id))));
        return new Addition(result.withScenarios(joined(result.scenarios(), scenarios))
                .withGoals(joined(result.goals(), goals.goals(result.goals(), tag).stream()))
                .withSettings(result.settings().withWaivers(joined(result.settings().waivers(), waivers)))
                .withInfo(result.info().withTasks(joined(result.info().listedTasks(), workload.info().tasks().stream()))),
                List.copyOf(changes), warnings);
    }

    private void requireAddable(Design workload, Blueprint blueprint) {
        if (!workload.topology().cluster().withProperties(List.of()).withResourceDefaults(List.of()).equals(Cluster.EMPTY)) {
            throw new BlueprintException(
                    blueprint.file() + ": Of the cluster's options, only properties and resourceDefaults can be added to a design. "
                            + "Move the others to newCluster.");
        }
        Stream.concat(Facts.of(workload.topology()).nodes().all().stream().map(node -> node.name()).filter(taken::contains),
                workload.topology().all(PhysicalElement.class).filter(each -> result.topology().elements().contains(each.id()))
                        .map(Element::name))
                .findFirst().ifPresent(name -> {
                    throw new BlueprintException("%s already exists in the design. Enter another name for the new one.".formatted(name));
                });
    }

    private Design renamed(Design workload) {
        List<ClusterElement> named = workload.topology().all(ClusterElement.class)
                .filter(each -> !(each instanceof RemoteNodeEntry || each instanceof FencingLevel)).toList();
        List<ClusterElement> clashing = named.stream().filter(each -> taken.contains(each.name())).toList();
        named.forEach(each -> taken.add(each.name()));
        Design renamed = workload;
        for (ClusterElement element : clashing) {
            String name = free(element.name());
            changes.add("%s already exists. The new one is named %s.".formatted(element.name(), name));
            renamed = Edit.rename(element.id(), name).apply(renamed);
        }
        return renamed;
    }

    private void reportDuplicate(Primitive added) {
        facts.topology().all(Primitive.class)
                .filter(old -> old.agent().equals(added.agent())
                        && pairs(old.instanceAttributes()).equals(pairs(added.instanceAttributes())))
                .findFirst()
                .ifPresent(old -> changes.add("%s has the same agent and parameters as %s. Change or delete one."
                        .formatted(added.name(), old.name())));
    }

    private String free(String wanted) {
        return Identifiers.unique(wanted, 2, taken::add);
    }

    private void add(Element element) {
        ElementId id = element instanceof PhysicalElement ? element.id()
                : NaturalId.free(result.topology().elements(), element.getClass(), element.name());
        ids.put(element.id(), id);
        put((Element) Components.with((Record) element, "id", id));
    }

    private void put(Element element) {
        result = result.withTopology(result.topology().withElements(result.topology().elements().with(element)));
    }

    /// Turns the workload's resource defaults into meta attributes, so that existing resources are not affected.
    private static Resource withDefaults(Resource resource, Cluster workload) {
        List<NvSet> meta = resource.metaAttributes();
        for (Nv pair : pairs(workload.resourceDefaults())) {
            meta = NvSet.names(meta, pair.name()) ? meta : NvSet.with(meta, pair.name(), Optional.of(pair.value()));
        }
        return (Resource) Components.with((Record) resource, "metaAttributes", meta);
    }

    private void addAttributes(RemoteNodeEntry entry) {
        String subject = entry.name() + " attribute";
        result.topology().named(ClusterNode.class, entry.name())
                .<Element>map(node -> node.withAttributes(overlaid(node.attributes(), entry.attributes(), subject)))
                .or(() -> result.topology().named(RemoteNodeEntry.class, entry.name())
                        .map(old -> old.withAttributes(overlaid(old.attributes(), entry.attributes(), subject))))
                .ifPresentOrElse(this::put, () -> add(entry));
    }

    /// Appends the workload's devices to each way in which the node is fenced already.
    private void extendFencing(FencingLevel wanted, String node) {
        List<Fencing.Step> steps = new ArrayList<>(facts.fencing().steps(node));
        // Levels that omit the watchdog would put it out of use.
        if (facts.nodes().find(node).filter(facts.fencing()::isByWatchdog).isPresent()
                && steps.stream().noneMatch(step -> step.devices().contains(Fencing.WATCHDOG))) {
            steps.add(new Fencing.Step(Optional.empty(), List.of(Fencing.WATCHDOG)));
        }
        if (steps.isEmpty()) {
            throw new BlueprintException("%s has no fence device that %s could follow. Set up fencing first.".formatted(node,
                    String.join(", ", wanted.devices())));
        }
        for (int i = 0; i < steps.size(); i++) {
            List<String> devices = joined(steps.get(i).devices(), wanted.devices().stream());
            int index = i + 1;
            steps.get(i).level().filter(level -> level.target().equals(wanted.target())).ifPresentOrElse(
                    level -> put(Components.with(level, "devices", devices)),
                    () -> add(LevelFactory.create(wanted.id(), free(LevelFactory.nameFor(node, index)), wanted.target(), index, devices)));
        }
        changes.add("Each fencing level of %s also gets %s.".formatted(node, String.join(", ", wanted.devices())));
    }

    /// Writes the form that the design's Pacemaker version expects, whichever the blueprint uses.
    private void setProperty(Nv pair) {
        Cluster cluster = result.topology().cluster();
        String name = PropertyEdit.name(cluster, facts.version(), OptionHistory.commonName(pair.name()));
        boolean isNeedless = Deprecation.current(facts.version(), OptionHistory.Kind.PROPERTY, pair).isEmpty();
        if (!isNeedless || cluster.property(name).isPresent()) {
            List<NvSet> wanted = List.of(NvSet.of(new Nv(name, pair.value(), pair.id())));
            result = Changes.cluster(result, own -> own.withProperties(overlaid(own.properties(), wanted, "cluster property")));
        }
    }

    private List<NvSet> overlaid(List<NvSet> present, List<NvSet> wanted, String subject) {
        List<NvSet> sets = present;
        for (Nv pair : pairs(wanted)) {
            Optional<String> old = NvSet.text(sets, pair.name());
            if (old.isEmpty() || !old.equals(pair.text())) {
                changes.add("The %s %s changes from %s to %s.".formatted(subject, pair.name(), old.orElse("its default"),
                        pair.text().orElse("a secret")));
                sets = NvSet.with(sets, pair.name(), Optional.of(pair.value()));
            }
        }
        return sets;
    }

    private static List<Nv> pairs(List<NvSet> sets) {
        return sets.stream().flatMap(set -> set.pairs().stream()).toList();
    }

    private static <T> List<T> joined(List<T> present, Stream<T> more) {
        return Stream.concat(present.stream(), more.filter(each -> !present.contains(each))).toList();
    }
}
