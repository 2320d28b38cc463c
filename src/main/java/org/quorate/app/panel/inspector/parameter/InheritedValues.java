package org.quorate.app.panel.inspector.parameter;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.Parameter;
import org.quorate.analysis.Facts;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Resource;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// The values that one list of attribute sets gets from elsewhere, and where each comes from.
final class InheritedValues {

    private final Record resolved;
    private final List<NvSet> effective;
    /// The nearest comes first.
    private final List<Source> sources = new ArrayList<>();

    /// @param isMerged whether the resolved object has its values
    private record Source(String name, List<NvSet> sets, boolean isMerged) {
    }

    /// @param component the component of the owner that has the sets; empty if that is unknown
    InheritedValues(Record owner, String component, Facts facts) {
        Topology stored = facts.asWritten();
        Resolution resolution = new Resolution(stored);
        resolved = owner instanceof Element element ? (Record) resolution.of(element) : owner;
        effective = resolution.writtenOut(sets(resolved, component));
        for (NvSet set : sets(owner, component)) {
            set.reference().ifPresent(id -> sources.add(new Source("shared set " + id, List.of(resolution.writtenOut(set)), true)));
            for (Nv pair : set.pairs()) {
                if (pair.value() instanceof Value.Shared(String id)) {
                    sources.add(new Source("shared value " + id, List.of(resolution.writtenOut(set.withPairs(List.of(pair)))), true));
                }
            }
        }
        if (owner instanceof Primitive primitive) {
            stored.templateOf(primitive).map(resolution::of)
                    .ifPresent(template -> sources.add(new Source("template " + template.name(), sets(template, component), true)));
        }
        if (owner instanceof Resource resource) {
            addSurroundings(resource, component, facts);
        }
    }

    private void addSurroundings(Resource resource, String component, Facts facts) {
        for (Resource parent : facts.resources().parent(resource.name()).stream().toList()) {
            for (Resource outer : List.of(parent, facts.resources().outermost(parent))) {
                sources.add(new Source(Term.of(outer).one() + " " + outer.name(), sets((Record) outer, component), false));
            }
        }
        if (component.equals("metaAttributes")) {
            sources.add(new Source("resource defaults", facts.topology().cluster().resourceDefaults(), false));
        }
    }

    private static List<NvSet> sets(Record owner, String component) {
        return component.isEmpty() ? List.of() : NvSet.listed(Components.get(owner, component));
    }

    /// The owner with all that it inherits from a template or shares.
    Record resolved() {
        return resolved;
    }

    /// The names of the values from a template or a shared part.
    List<String> names() {
        return effective.stream().flatMap(set -> set.pairs().stream()).map(Nv::name).filter(name -> winner(name).isPresent()).toList();
    }

    /// Whether a value of the owner loses against an inherited or shared one.
    boolean overrides(String name, Value own) {
        return winner(name).isPresent() && !NvSet.value(effective, name).equals(Optional.of(own));
    }

    /// Returns what holds while the parameter's field is empty: `60s (template remote)`.
    Optional<String> prompt(Parameter parameter) {
        String name = parameter.name();
        Optional<Source> source = winner(name).or(() -> sources.stream().filter(each -> supplies(each, name)).findFirst());
        return source.map(each -> "%s (%s)".formatted(text(parameter, NvSet.value(each.sets(), name).orElseThrow()), each.name()));
    }

    private Optional<Source> winner(String name) {
        return sources.stream().filter(each -> each.isMerged() && supplies(each, name))
                .filter(each -> NvSet.value(each.sets(), name).equals(NvSet.value(effective, name))).findFirst();
    }

    /// Pacemaker never inherits or shares some names.
    private boolean supplies(Source source, String name) {
        boolean hasValue = NvSet.value(source.sets(), name).filter(each -> each instanceof Value.Text || each instanceof Value.Secret)
                .isPresent();
        return hasValue && (!source.isMerged() || NvSet.names(effective, name));
    }

    private static String text(Parameter parameter, Value value) {
        return parameter.isSecret() && value instanceof Value.Text ? ValueText.MASK : ValueText.CODEC.write().apply(value);
    }
}
