package org.quorate.compose.drop;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FencePaths;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.Words;
import org.quorate.fencing.FenceTargets;
import org.quorate.fencing.Outlets;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;

/// Links that start at a fence device: to a node that it shall fence, to the PDU that it drives.
final class FenceLinking {

    private final Draft draft;
    private final Primitive device;

    FenceLinking(Draft draft, Primitive device) {
        this.draft = draft;
        this.device = device;
    }

    Verdict to(Element target) {
        if (target instanceof Pdu pdu) {
            return drives(pdu);
        }
        return draft.nodeOf(target).map(this::fences)
                .orElseGet(() -> Verdict.refused("A fence device can target only nodes; " + target.name() + " is " + Words.a(draft, target)));
    }

    private Verdict drives(Pdu pdu) {
        Optional<Primitive.Wiring> wiring = device.wiring().map(present -> present.withUnit(Optional.of(pdu.id())))
                .or(() -> Optional.of(new Primitive.Wiring(Optional.of(pdu.id()), Optional.empty(), Optional.empty())));
        if (wiring.equals(device.wiring())) {
            return Verdict.refused(device.name() + " already controls the outlets of " + pdu.name());
        }
        String effect = device.name() + " controls the outlets of " + pdu.name();
        return Verdict.of(Offer.changing("Connect " + device.name() + " to " + pdu.name(), effect, device.withWiring(wiring)));
    }

    private Verdict fences(Node node) {
        if (node.kind() == Node.Kind.GUEST) {
            return Verdict.refused("A guest node needs no fence device: Pacemaker fences it by recovering its VM");
        }
        if (!FencingBuilder.hasRoom(draft.facts(), node)) {
            return NewNodeSetting.noRoom(node);
        }
        FenceDevice effective = draft.facts().fencing().device(device.name()).orElseThrow();
        if (effective.agent() == FenceAgent.PRETENCE) {
            return Verdict.refused(device.name() + " only reports success. In the inspector, add it to a level that also powers off the node");
        }
        Optional<Edit> edit = effective.agent() == FenceAgent.OUTLET ? byOutlets(effective, node) : byDevice(effective, node);
        if (edit.isEmpty()) {
            return Verdict.refused("%s cannot fence %s without that node's own address, outlets or port. Use Cluster > Set up fencing"
                    .formatted(device.name(), node.name()));
        }
        return edit.get().apply(draft.design()).equals(draft.design()) ? Verdict.refused(device.name() + " already fences " + node.name())
                : Verdict.of(new Offer(device.name() + " fences " + node.name(), edit.get(), List.of(device.id())));
    }

    private Optional<Edit> byOutlets(FenceDevice effective, Node node) {
        List<Pdu> pdus = draft.topology().find(node.machine(), Host.class).map(host -> Outlets.pdusOf(host, draft.topology())).orElse(List.of());
        return draft.facts().fenceWiring().pdu(effective).filter(pdus::contains)
                .map(_ -> building(node, builder -> builder.addOutlets(List.of(node))));
    }

    private Optional<Edit> byDevice(FenceDevice effective, Node node) {
        Primitive resolved = new Resolution(draft.topology()).of(device);
        FenceTargets targets = FenceTargets.of(resolved, effective.description());
        Optional<Primitive> aimed = targets.add(node.name());
        if (targets.named().isEmpty()) {
            // A first list would exclude the other nodes of a device that finds its targets itself.
            boolean isOfOtherHost = !FencePaths.of(draft.facts()).target(effective, node).isPossible();
            aimed = Optional.of(effective.agent().isSingleTarget() ? targets.set(List.of(node.name())) : resolved)
                    .filter(_ -> !isOfOtherHost);
        }
        return aimed.map(each -> building(node, builder -> builder.addDevice(node, each)));
    }

    private Edit building(Node node, UnaryOperator<FencingBuilder> addition) {
        return Edit.of("Fence " + node.name() + " with " + device.name(), design -> addition.apply(new FencingBuilder(design)).build());
    }
}
