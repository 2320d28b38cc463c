package org.quorate.export;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValues;
import org.quorate.agents.RuntimeWriters;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AttributeUse;
import org.quorate.finding.LeftOut;
import org.quorate.model.Constraint;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.text.Names;

/// Describes how an export treats the values that resource agents write.
public final class RuntimeNotes {

    private static final int NAMED = 3;

    private RuntimeNotes() {
    }

    /// Lists the copies in a design, which no export contains.
    public static List<LeftOut> leftOut(Topology design) {
        return RuntimeValues.copies(design).stream().map(copy -> LeftOut.of("%s: the cluster sets it at run time for %s.%s".formatted(
                copy.name(), copy.value().resource(),
                copy.value().preset().map(" The export has the initial value %s."::formatted).orElse(""))))
                .distinct().toList();
    }

    /// The caution for an export that does not read the cluster; empty if nothing depends on what agents write.
    public static Optional<String> caution(Topology design, ExportOptions options) {
        return Stream.concat(singlePush(design, options).stream(), lostState(design, options).stream())
                .reduce((first, second) -> first + " " + second);
    }

    /// The caution for an export that applies rules together with the resources that write their node attributes.
    /// A selection is concerned only with the writers that it contains, and with those whose attribute it reads.
    public static Optional<String> singlePush(Topology design, ExportOptions options) {
        Facts facts = Facts.of(design);
        List<Element> selected = selected(design, options);
        List<String> writers = new AttributeUse(facts).writers().stream().filter(writer -> !writer.isService())
                .filter(writer -> selected.isEmpty() || selected.stream().anyMatch(element -> concerns(element, writer, facts)))
                .map(AttributeUse.Writer::resource).distinct().toList();
        return writers.isEmpty() ? Optional.empty()
                : Optional.of(("On a running cluster, services can stop if this export adds or changes %s, "
                        + "because rules then read a node attribute that is not set yet. The guarded pcs script waits for the attribute.")
                        .formatted(Names.listed(writers, NAMED)));
    }

    private static List<Element> selected(Topology design, ExportOptions options) {
        return options.select().stream().flatMap(id -> design.find(id).stream()).toList();
    }

    private static boolean concerns(Element element, AttributeUse.Writer writer, Facts facts) {
        boolean hasWriter = element instanceof Resource resource && isPartOf(writer.resource(), resource, facts);
        return hasWriter || AttributeUse.readBy(element).anyMatch(writer.attribute()::equals);
    }

    private static boolean isPartOf(String writer, Resource selected, Facts facts) {
        return facts.resources().isIn(writer, facts.resources().outermost(selected));
    }

    /// A selected node can have the attributes of any resource.
    private static boolean holdsStateOf(Element element, String writer, Facts facts) {
        if (element instanceof Resource resource && !(resource instanceof Primitive primitive && facts.isRemoteConnection(primitive))) {
            return isPartOf(writer, resource, facts);
        }
        return !(element instanceof Constraint);
    }

    /// The caution about the state that agents keep in the exported part of the configuration; empty if none does.
    public static Optional<String> lostState(Topology design, ExportOptions options) {
        Facts facts = Facts.of(design);
        List<Element> selected = selected(design, options);
        List<String> resources = new RuntimeWriters(design).withState().stream()
                .filter(writer -> selected.isEmpty() || selected.stream().anyMatch(element -> holdsStateOf(element, writer, facts)))
                .toList();
        return resources.isEmpty() ? Optional.empty()
                : Optional.of(("This export cannot keep the attributes and constraints that are written at run time for %s. "
                        + "Without them, services can stop or use outdated data. Change a running cluster with the guarded pcs script.")
                        .formatted(Names.listed(resources, NAMED)));
    }
}
