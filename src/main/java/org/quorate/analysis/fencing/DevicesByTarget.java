package org.quorate.analysis.fencing;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Indexes fence devices by the nodes that they list, because a large cluster has one device per node.
final class DevicesByTarget {

    private final List<FenceDevice> devices;
    private final Map<String, BitSet> listing = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /// The devices that may also fence nodes that they do not list.
    private final BitSet unrestricted = new BitSet();

    DevicesByTarget(List<FenceDevice> devices) {
        this.devices = devices;
        for (int i = 0; i < devices.size(); i++) {
            unrestricted.set(i, devices.get(i).reach(false) != FenceDevice.Reach.NO);
            for (String target : devices.get(i).targets()) {
                listing.computeIfAbsent(target, _ -> new BitSet()).set(i);
            }
        }
    }

    /// Returns the devices that can or may fence a node, in document order.
    Stream<FenceDevice> reaching(String node) {
        BitSet listed = listing.getOrDefault(node, new BitSet());
        BitSet candidates = (BitSet) unrestricted.clone();
        candidates.or(listed);
        return candidates.stream().filter(i -> devices.get(i).reach(listed.get(i)) != FenceDevice.Reach.NO).mapToObj(devices::get);
    }
}
