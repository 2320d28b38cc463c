package org.quorate.export;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.AclGroup;
import org.quorate.model.AclTarget;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.ClusterElement;
import org.quorate.model.Constraint;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Tag;
import org.quorate.model.Topology;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Lists what must be in place before a partial export is applied, for its header.
public final class Prerequisites {

    private static final String PLACEHOLDER = "QUORATE-SECRET";

    private final Facts facts;
    private final List<ClusterElement> written;
    private final List<Remote> connected;

    private Prerequisites(Topology topology, Set<ElementId> ids) {
        facts = Facts.of(topology);
        written = topology.all(ClusterElement.class).filter(element -> ids.contains(element.id())).toList();
        connected = facts.remotes().stream().filter(remote -> ids.contains(remote.resource().id())).toList();
    }

    /// Returns lines without comment marks; none if nothing is needed.
    ///
    /// @param written the objects in the export
    /// @param text    the export
    public static List<String> of(Topology topology, Set<ElementId> written, String text) {
        String step = "Replace each " + PLACEHOLDER + " placeholder below with its password, and escape the special characters in it.";
        return of(topology, written, text.contains(PLACEHOLDER + "(") ? List.of(step) : List.of());
    }

    /// @param forSecrets the steps that supply the secrets
    public static List<String> of(Topology topology, Set<ElementId> written, List<String> forSecrets) {
        Prerequisites needs = new Prerequisites(topology, written);
        List<String> steps = new ArrayList<>(needs.remoteSteps());
        needs.existingObjects().ifPresent(steps::add);
        needs.agents().ifPresent(steps::add);
        steps.addAll(forSecrets);
        if (needs.written.stream().anyMatch(element -> element instanceof Resource || element instanceof Constraint)) {
            steps.add("Find out which running services this restarts or moves, also ones that it does not name: quorate diff CIB DESIGN");
        }
        List<String> lines = new ArrayList<>(steps.isEmpty() ? List.of() : List.of("Before you apply this:"));
        steps.forEach(step -> lines.add("  - " + step.replaceAll("[\\p{C}\\v]", "?")));
        return lines;
    }

    /// One step for all nodes of the same kind and port.
    private List<String> remoteSteps() {
        Map<String, List<String>> nodesByStep = new LinkedHashMap<>();
        for (Remote remote : connected) {
            nodesByStep.computeIfAbsent(remoteStep(remote), _ -> new ArrayList<>()).add(remote.node().name());
        }
        List<String> steps = new ArrayList<>();
        nodesByStep.forEach((step, nodes) -> steps.add("On " + Ranges.of(nodes) + ": " + step));
        return steps;
    }

    private static String remoteStep(Remote remote) {
        String setting = remote.port().equals(Remote.DEFAULT_PORT) ? "" : "set PCMK_remote_port=" + remote.port() + ", ";
        String harm = remote.node().kind() == Node.Kind.GUEST ? "Pacemaker restarts the VM" : "Pacemaker can fence the node";
        return ("copy /etc/pacemaker/authkey from a cluster node, %senable and start pacemaker_remote, and open TCP port %s. "
                + "Otherwise the connection fails, and %s.").formatted(setting, remote.port(), harm);
    }

    private Optional<String> existingObjects() {
        Set<String> names = new LinkedHashSet<>();
        written.forEach(element -> names.addAll(references(element)));
        // The entry of a remote or guest node does not create that node.
        written.stream().filter(element -> !(element instanceof RemoteNodeEntry)).map(ClusterElement::name).forEach(names::remove);
        connected.forEach(remote -> names.remove(remote.node().name()));
        return listed("Make sure that the cluster has %s.", names);
    }

    private List<String> references(ClusterElement element) {
        List<String> names = new ArrayList<>(switch (element) {
            case Primitive primitive -> primitive.template().stream().toList();
            case Group group -> group.members();
            case Clone clone -> List.of(clone.child());
            case Constraint constraint -> constraint.resources();
            case FencingLevel level -> level.devices();
            case Tag tag -> tag.references();
            case AclTarget user -> user.roles();
            case AclGroup group -> group.roles();
            case RemoteNodeEntry entry -> List.of(entry.name());
            default -> List.<String>of();
        });
        if (element instanceof Primitive) {
            facts.resources().parent(element.name()).filter(Bundle.class::isInstance).ifPresent(bundle -> names.add(bundle.name()));
        } else if (element instanceof LocationConstraint location && location.place() instanceof LocationConstraint.OnNode place) {
            names.add(place.node());
        } else if (element instanceof FencingLevel level && level.target() instanceof FencingLevel.NodeTarget target) {
            names.add(target.node());
        }
        return names;
    }

    private Optional<String> agents() {
        Set<String> agents = new LinkedHashSet<>();
        for (ClusterElement element : written) {
            // The effective primitive has the agent of its template.
            facts.topology().find(element.id(), Primitive.class).filter(primitive -> !facts.isRemoteConnection(primitive))
                    .ifPresent(primitive -> agents.add(primitive.agent().toString()));
        }
        return listed("Install %s on each node that can run such a resource.", agents);
    }

    private static Optional<String> listed(String sentence, Collection<String> names) {
        return names.isEmpty() ? Optional.empty() : Optional.of(sentence.formatted(Names.listed(List.copyOf(names))));
    }
}
