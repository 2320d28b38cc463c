package org.quorate.app.panel.explain;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.app.document.Meaning;
import org.quorate.model.Element;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.explain.Explainer;
import org.quorate.simulate.explain.Explanation;
import org.quorate.simulate.whatif.Outcome;

/// A resource to explain, and the state of the cluster.
///
/// @param outcome empty: the normal placement
public record WhyQuestion(String resource, Meaning meaning, Optional<Outcome> outcome) {

    /// @param assumesFencing whether the explanation is that of the cluster once it has a fence device, as the views draw it
    record Reply(Optional<Explanation> explanation, boolean assumesFencing, boolean isImported) {
    }

    /// Returns the resource that one selected resource, VM or guest node means.
    public static Optional<String> resourceOf(List<Element> selected, Facts facts) {
        if (selected.size() != 1) {
            return Optional.empty();
        }
        Element element = selected.getFirst();
        if (element instanceof Resource) {
            return Optional.of(element.name());
        }
        return facts.topology().all(Primitive.class).filter(each -> !facts.isRemoteConnection(each)).filter(each -> switch (element) {
            case VirtualMachine vm -> each.machine().equals(Optional.of(vm.id()));
            case RemoteNodeEntry node -> each.guestNode().equals(Optional.of(node.name()));
            default -> false;
        }).map(Primitive::name).findFirst();
    }

    /// Compares by identity, because designs and outcomes are large.
    @SuppressWarnings("ReferenceEquality")
    boolean isSame(WhyQuestion other) {
        return resource.equals(other.resource) && meaning == other.meaning && outcome.orElse(null) == other.outcome.orElse(null);
    }

    boolean isAboutFenceDevice() {
        return meaning.facts().resources().find(resource).orElse(null) instanceof Primitive primitive
                && meaning.facts().isFenceDevice(primitive);
    }

    /// Runs the scheduler.
    Reply ask() {
        Facts facts = meaning.facts();
        if (outcome.isPresent()) {
            return new Reply(Explainer.after(facts, outcome.get()).explain(resource), false, false);
        }
        return new Reply(Explainer.of(Placement.startable(facts)).explain(resource), Placement.assumesFencing(facts),
                StartState.of(facts).isImported());
    }
}
