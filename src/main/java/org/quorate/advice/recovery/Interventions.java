package org.quorate.advice.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.model.ClusterNode;
import org.quorate.model.Elements;
import org.quorate.model.LocationConstraint;
import org.quorate.model.LocationConstraint.OnNode;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Value;
import org.quorate.simulate.Status;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.found.NodeCondition;
import org.quorate.simulate.schedule.FailedOperation;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// Lists what an administrator could do to a cluster in trouble, short of powering off a node. Each list has the gentlest first.
record Interventions(Facts facts, FoundState found, ClusterCommands commands) {

    /// @param instruction a sentence with `%s` for the objects of all interventions that share it
    /// @param object      a command, or the names of nodes or resources
    record Intervention(String instruction, String object, UnaryOperator<Elements> configuration, UnaryOperator<Status> status) {

        Intervention(String instruction, String command, UnaryOperator<Elements> configuration) {
            this(instruction, "'" + command + "'", configuration, UnaryOperator.identity());
        }
    }

    /// Lifts bans and standby. Of the constraints that no manual move has left, only those of a node's connection are offered.
    ///
    /// @param troubled the names of nodes and resources
    List<Intervention> settings(Set<String> troubled) {
        List<Intervention> all = new ArrayList<>();
        List<LocationConstraint> locations = facts.asWritten().all(LocationConstraint.class)
                .filter(each -> each.subject() instanceof LocationConstraint.Named && concerns(each, troubled)).toList();
        List<LocationConstraint> leftOver = locations.stream().filter(LocationConstraint::isLeftByCommand).toList();
        for (List<LocationConstraint> ofResource : Groups.of(leftOver, LocationConstraint::resources)) {
            all.add(new Intervention("Run %s, unless the leftover bans are intended.",
                    commands.clear(ofResource.getFirst().resources().getFirst()),
                    elements -> elements.without(ofResource.stream().map(LocationConstraint::id).toList())));
        }
        for (ClusterNode node : facts.asWritten().all(ClusterNode.class).filter(each -> is(each, NodeCondition.STANDBY)).toList()) {
            all.add(new Intervention("Run %s, unless the standby is still needed.", commands.standby(node.name(), false),
                    elements -> elements.with(node.withAttributes(NvSet.with(node.attributes(), "standby", Optional.empty())))));
        }
        for (LocationConstraint ban : locations) {
            boolean isOfConnection = found.fencing(ban.resources().getFirst()).isPresent();
            if (isOfConnection && !ban.isLeftByCommand() && ban.place() instanceof OnNode place && place.score().orZero() < 0) {
                all.add(new Intervention("Run %s, if the banned node can reach the remote node.", commands.remove(ban.name()),
                        elements -> elements.without(List.of(ban.id()))));
            }
        }
        return all;
    }

    private boolean concerns(LocationConstraint location, Set<String> troubled) {
        Optional<Resource> resource = facts.resources().find(location.resources().getFirst());
        return resource.map(Resource::name).filter(troubled::contains).isPresent()
                || resource.stream().flatMap(facts.resources()::primitives).map(Primitive::name).anyMatch(troubled::contains);
    }

    private boolean is(ClusterNode node, NodeCondition condition) {
        return found.condition(node.name()).equals(Optional.of(condition));
    }

    /// Empty if nothing has failed.
    Optional<Intervention> cleanUp() {
        List<String> failed = found.failures().stream().map(FailedOperation::resource).distinct().toList();
        boolean mayBeActive = found.failures().stream().anyMatch(each -> each.isCurrent() && each.operation().equals("stop"));
        String repair = mayBeActive ? "repair the cause, make sure that each failed stop is complete" : "repair the cause";
        return failed.isEmpty() ? Optional.empty()
                : Optional.of(new Intervention("Find out why %s failed, " + repair + ", and run '" + commands.cleanUp() + "'.",
                        Ranges.of(failed), UnaryOperator.identity(), status -> status.cleanedUp(found.failures())));
    }

    /// Brings cluster nodes back. Without quorum, all absent nodes return together.
    List<Intervention> returns() {
        List<Intervention> all = new ArrayList<>();
        List<String> absent = facts.asWritten().all(ClusterNode.class).filter(this::isAbsent).map(ClusterNode::name).toList();
        for (List<String> nodes : Groups.of(absent, node -> found.hasQuorum() ? node : "")) {
            all.add(new Intervention("Bring %s back: repair the network, or start the host and the cluster.",
                    Ranges.all(nodes), UnaryOperator.identity(), status -> status.rejoined(nodes)));
        }
        return all;
    }

    private boolean isAbsent(ClusterNode node) {
        return is(node, NodeCondition.OFFLINE) || found.fencing(node.name()).filter(each -> !each.target().cause().isAlive()).isPresent();
    }

    /// Enables fence devices, after which Pacemaker fences nodes itself.
    List<Intervention> fenceDevices() {
        List<Intervention> all = new ArrayList<>();
        for (FenceDevice device : facts.fencing().devices().stream().filter(each -> !each.enabled()).toList()) {
            Primitive written = facts.asWritten().named(Primitive.class, device.name()).orElseThrow();
            List<NvSet> meta = NvSet.with(written.metaAttributes(), "target-role", Optional.of(Value.of("Started")));
            all.add(new Intervention("Run %s.", commands.enableDevice(device.name()),
                    elements -> elements.with(written.withMetaAttributes(meta))));
        }
        return all;
    }
}
