package org.quorate.simulate.schedule;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.cib.XmlElement;
import org.quorate.model.CibBoolean;

/// What a CIB reports of Corosync. A member votes even if it waits for fencing or does not run Pacemaker.
///
/// @param members   the names of the nodes whose `in_ccm` is set
/// @param hasQuorum `have-quorum`; empty if the CIB lacks it
public record ReportedMembership(Set<String> members, Optional<Boolean> hasQuorum) {

    public static ReportedMembership of(XmlElement cib) {
        CibTree tree = new CibTree(cib);
        Map<String, String> namesById = new HashMap<>();
        for (XmlElement node : tree.in("nodes")) {
            node.attribute("uname").ifPresent(name -> namesById.put(node.attribute("id").orElse(name), name));
        }
        Set<String> members = new HashSet<>();
        for (XmlElement state : tree.status().stream().flatMap(status -> CibTree.children(status, "node_state")).toList()) {
            if (OnlineStatus.isUp(CibTree.text(state, "in_ccm"))) {
                state.attribute("id").map(namesById::get).or(() -> state.attribute("uname")).ifPresent(members::add);
            }
        }
        return new ReportedMembership(Set.copyOf(members), cib.attribute("have-quorum").map(CibBoolean::isTrue));
    }
}
