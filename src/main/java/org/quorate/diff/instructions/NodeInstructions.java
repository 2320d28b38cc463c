package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.model.Host;
import org.quorate.model.QuorumDevice;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.text.Names;

/// Describes new nodes, the quorum device and new Corosync links.
record NodeInstructions(Delta delta) {

    List<Instruction> all() {
        List<Instruction> sentences = new ArrayList<>();
        for (Node node : delta.addedNodes()) {
            String machine = node.machine().map(delta::name).filter(name -> !name.equals(node.name())).map(" on "::concat).orElse("");
            sentences.add(Instruction.adding("Add the %s %s%s%s".formatted(node.kind().term(), node.name(), machine, fencing(node)),
                    delta.after().find(node.element()).stream().toList()));
            delta.cover(node.element());
            delta.after().named(RemoteNodeEntry.class, node.name()).map(RemoteNodeEntry::id).ifPresent(delta::cover);
        }
        delta.after().quorumDevice().flatMap(this::ofQuorumDevice).ifPresent(sentences::add);
        Links links = Links.of(delta.later());
        for (int number = Links.of(delta.earlier()).count(); number < links.count(); number++) {
            String network = links.network(number).map(id -> " on network " + delta.name(id)).orElse("");
            sentences.add(Instruction.ofCluster("Add Corosync link " + number + network));
        }
        return sentences;
    }

    private String fencing(Node node) {
        List<String> devices = delta.later().fencing().devicesFor(node).stream().map(FenceDevice::name).toList();
        return devices.isEmpty() || node.kind() == Node.Kind.GUEST ? "" : ", fenced by " + Names.listed(devices);
    }

    private Optional<Instruction> ofQuorumDevice(QuorumDevice device) {
        delta.cover(device.id());
        Optional<QuorumDevice> old = delta.before().find(device.id(), QuorumDevice.class);
        if (old.isEmpty()) {
            String place = device.place().isPresent() ? delta.in(device.place()) : " in a separate location";
            return Optional.of(Instruction.adding("Add a quorum device (%s)%s".formatted(device.algorithm().orElse("ffsplit"), place),
                    List.of(device)));
        }
        String place = delta.after().find(device.place(), Host.class).isPresent() ? "" : delta.in(device.place());
        return old.filter(each -> !each.host().equals(device.host()))
                .map(_ -> Instruction.ofCluster("Run %s on a new qnetd host%s".formatted(device.name(), place)));
    }
}
