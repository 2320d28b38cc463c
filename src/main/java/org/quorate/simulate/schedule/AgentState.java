package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.agents.RuntimeValues;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Facts;
import org.quorate.cib.CibImport;
import org.quorate.cib.CibParts;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Template;
import org.quorate.model.Topology;

/// Applies the state that agents have written into a cluster's configuration to a design that is simulated from that cluster's status.
final class AgentState {

    private AgentState() {
    }

    static Facts applied(Facts facts, XmlElement cib) {
        Topology design = facts.topology();
        Optional<XmlElement> configuration = CibTree.children(cib, "configuration").findFirst();
        if (configuration.isEmpty() || new RuntimeWriters(design).withState().isEmpty()) {
            return facts;
        }
        Topology merged = RuntimeValues.withStateOf(design, withResourcesOf(design, read(configuration.get())));
        return Facts.withoutFixes(merged, facts.observed());
    }

    private static CibParts read(XmlElement configuration) {
        try {
            return CibImport.parts("the cluster status", XmlText.of(configuration), true);
        } catch (UnusableFileException importedBefore) {
            throw new IllegalStateException(importedBefore);
        }
    }

    /// A status comes without resources, because their parameters can be secret.
    private static Topology withResourcesOf(Topology design, CibParts cluster) {
        List<Element> elements = new ArrayList<>(design.all(Resource.class).toList());
        design.all(Template.class).forEach(elements::add);
        Set<ElementId> ids = new HashSet<>(design.elements().ids());
        for (Element element : cluster.elements()) {
            if (element instanceof ClusterNode || element instanceof RemoteNodeEntry || element instanceof LocationConstraint) {
                ElementId id = NaturalId.free(ids::contains, element.getClass(), element.name());
                ids.add(id);
                elements.add((Element) Components.with((Record) element, "id", id));
            }
        }
        return design.withElements(Elements.of(elements)).withCluster(cluster.cluster());
    }
}
