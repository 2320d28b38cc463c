package org.quorate.importing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.CorosyncDraft;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.PhysicalElement;
import org.quorate.model.QuorumDevice;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.References;

/// Changes a design as commands have changed its cluster. The configuration is imported as it was before and after the commands, and only
/// the difference between the two reaches the design.
public final class CommandMerge {

    private final Design design;
    private final CibDraft before;
    private final CibDraft after;
    private final XmlElement cibAfter;
    private final TypedSecrets secrets;

    public CommandMerge(Design design, CibDraft before, CibDraft after) {
        this.design = design;
        this.before = before;
        this.after = after;
        cibAfter = after.cib(Map.of());
        secrets = new TypedSecrets(before.cib(Map.of()), cibAfter);
    }

    /// Returns the names of the parameters whose typed values are not stored.
    public List<String> secretParameters() {
        return secrets.parameters();
    }

    /// @param unknown the parts on which the commands have an unknown effect
    public Merged merged(List<ClusterPart> unknown) throws UnusableFileException {
        List<Element> renamed = renamedObjects();
        Topology former = imported(design, secrets.withoutOutdated(), before);
        Topology present = imported(Edit.put("", renamed).apply(design), cibAfter, after);
        Elements elements = design.topology().elements().with(changedObjects(former, present));
        Cluster cluster = cluster(former.cluster(), present.cluster())
                .withUnknown(Stream.concat(design.topology().cluster().unknown().stream(), unknown.stream()).toList());
        Design changed = withReferencesTo(renamed);
        changed = changed.withTopology(changed.topology().withElements(elements).withCluster(cluster));
        List<ElementId> deleted = former.all(ClusterElement.class).map(Element::id).filter(id -> !present.elements().contains(id)).toList();
        return Merged.of(design, without(changed, deleted));
    }

    /// Returns the configuration with the ids, hosts and VMs of a design.
    private Topology imported(Design into, XmlElement cib, CibDraft draft) throws UnusableFileException {
        List<NamedText> files = new ArrayList<>(List.of(new NamedText("cib.xml", XmlText.of(cib))));
        if (!before.corosync().equals(after.corosync())) {
            files.add(new NamedText("corosync.conf", draft.corosync().isEmpty() ? new CorosyncDraft().text() : draft.corosync()));
        }
        return Importer.reimported(into, Importer.read(files, false)).topology();
    }

    private List<Element> renamedObjects() {
        Map<String, String> newIds = after.newIds();
        return design.topology().all(ClusterElement.class).filter(each -> newIds.containsKey(each.name()))
                .filter(each -> !(each instanceof ClusterNode || each instanceof RemoteNodeEntry || each instanceof QuorumDevice))
                .map(each -> (Element) Components.with((Record) each, "name", newIds.getOrDefault(each.name(), ""))).toList();
    }

    /// Lets goals, scenarios and tasks follow the renamed objects.
    private Design withReferencesTo(List<Element> renamed) {
        Design result = design;
        for (Element element : renamed) {
            result = Edit.rename(element.id(), element.name()).apply(result);
        }
        return result;
    }

    private List<Element> changedObjects(Topology former, Topology present) {
        List<Element> changed = new ArrayList<>();
        for (Element object : present.all(ClusterElement.class).toList()) {
            Optional<Element> old = former.find(object.id());
            if (old.equals(Optional.of(object))) {
                continue;
            }
            Optional<Element> own = design.topology().find(object.id());
            Element merged = own.isPresent() && old.isPresent() ? ValueMerge.of(own.get(), old.get(), object) : object;
            References.machine(merged).flatMap(present::find).ifPresent(changed::add);
            changed.add(merged);
        }
        return changed;
    }

    private Cluster cluster(Cluster former, Cluster present) {
        Cluster own = design.topology().cluster();
        return own.withName(ValueMerge.of(own.name(), before.name(), after.name()))
                .withSbd(ValueMerge.of(own.sbd(), before.sbd(), after.sbd()))
                .withCorosync(ValueMerge.of(own.corosync(), former.corosync(), present.corosync()).withLayout(own.corosync().layout())
                        .withImported(own.corosync().imported()))
                .withProperties(ValueMerge.of(own.properties(), former.properties(), present.properties()))
                .withResourceDefaults(ValueMerge.of(own.resourceDefaults(), former.resourceDefaults(), present.resourceDefaults()))
                .withOperationDefaults(ValueMerge.of(own.operationDefaults(), former.operationDefaults(), present.operationDefaults()));
    }

    /// Hardware, goals and scenarios lose their references as in any deletion. Within the cluster, only the commands decide what is
    /// deleted: pcs keeps the fence device of a removed node, for example.
    private static Design without(Design changed, List<ElementId> deleted) {
        if (deleted.isEmpty()) {
            return changed;
        }
        Design cleaned = Edit.remove("", deleted).apply(changed);
        Elements elements = changed.topology().elements().without(deleted).with(cleaned.topology().all(PhysicalElement.class).toList());
        return cleaned.withTopology(cleaned.topology().withElements(elements)).withDiagram(changed.diagram().without(Set.copyOf(deleted)));
    }
}
