package org.quorate.fencing;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.finding.Finding;

/// Lists the findings that an offered change may cause in [NeverWeakerLawTest], because they do not follow from a value that Quorate chose.
/// Records which exemptions were needed.
final class ExemptWarnings {

    private static final String NO_CASE = "";
    /// A dropped VM can become any kind of node, and a copy can be a cluster node or a remote node.
    private static final String VM = "VIRTUAL_MACHINE";
    private static final String COPY = "copy";
    private static final String CLUSTER_NODE = "CLUSTER_NODE";
    private static final String REMOTE_NODE = "REMOTE_NODE";
    private static final String GUEST_NODE = "GUEST_NODE";
    private static final String WATCHDOG_LEVEL = "level WATCHDOG";

    private final Set<Exemption> all = new LinkedHashSet<>();
    private final Set<Exemption> used = new HashSet<>();

    /// @param source see [OfferedChange#source]
    record Exemption(String rule, String caseId, String source) {
    }

    ExemptWarnings() {
        exemptMissingInput();
        exemptHardware();
        exemptSettingsOfTheDesign();
        exemptChoicesOfTheUser();
    }

    private void exemptMissingInput() {
        // The user must still enter the fence device of a new cluster node or remote node.
        exempt("FEN-03", NO_CASE, CLUSTER_NODE, VM, COPY);
        exempt("FEN-04", NO_CASE, REMOTE_NODE, VM, COPY);
        // Until then, the new node cannot be fenced although it can host guest nodes.
        exempt("FEN-06", NO_CASE, CLUSTER_NODE, VM);
        // Until then, a level that matches the new node has a device that does not target it.
        exempt("FEN-22", NO_CASE, CLUSTER_NODE, REMOTE_NODE, VM, COPY);
        // Until then, the new node has only the design's device that reports success, or only its watchdog.
        exempt("FEN-53", "only-device", CLUSTER_NODE, REMOTE_NODE, VM);
        exempt("FEN-66", "no-device", REMOTE_NODE, VM, COPY);
        // The user must still connect a new node to the network of a floating IP address.
        exempt("NET-16", "floating", CLUSTER_NODE, REMOTE_NODE);
        // The user must still enter the targets of a new fence device, and the address of a new or copied one.
        exempt("FEN-13", NO_CASE, "FENCE_DEVICE");
        exempt("FEN-15", NO_CASE, "FENCE_DEVICE", COPY);
        // The user must still choose the members of a new tag.
        exempt("RES-18", NO_CASE, "TAG");
        // The user must still specify the host of a remote node, with its watchdog.
        exempt("FEN-46", "no-watchdog", REMOTE_NODE, VM, WATCHDOG_LEVEL);
    }

    private void exemptHardware() {
        // A new cluster node can give one rack or host too many votes.
        exempt("DOM-01", NO_CASE, CLUSTER_NODE, VM, COPY);
        // A first switch is a single point of failure.
        exempt("DOM-01", "network", "SWITCH");
        // The user has put a cluster node into a VM on the host of another one.
        exempt("DOM-08", NO_CASE, VM);
        // A first switch creates a cluster network. Rules that were skipped then report its single link, and the missing cluster name.
        exempt("NET-05", NO_CASE, "SWITCH");
        exempt("NET-05", "dlm", "SWITCH");
        exempt("NOD-10", NO_CASE, "SWITCH");
    }

    private void exemptSettingsOfTheDesign() {
        // two_node and ffsplit do not suit the new number of cluster nodes.
        exempt("QUO-04", NO_CASE, CLUSTER_NODE, VM, COPY);
        exempt("QUO-11", NO_CASE, CLUSTER_NODE, VM, COPY);
        // The number of cluster nodes becomes even without a tie breaker, which diskless SBD also needs.
        exempt("QUO-19", NO_CASE, CLUSTER_NODE, VM, COPY);
        exempt("FEN-43", NO_CASE, CLUSTER_NODE, VM, COPY);
        // A VM can boot before the design's SBD fencing completes.
        exempt("FEN-60", "early-return", VM);
        // No constraint keeps the design's clones and bundles off the new remote or guest node.
        exempt("REM-23", NO_CASE, REMOTE_NODE, GUEST_NODE, VM);
        exempt("REM-30", NO_CASE, REMOTE_NODE, VM);
        // A container gets the default timeout of all operations, which a new bundle must not change for other resources.
        exempt("RES-23", "container", "BUNDLE");
    }

    private void exemptChoicesOfTheUser() {
        // The user has left open whether a service may run on remote and guest nodes.
        exempt("REM-22", NO_CASE, REMOTE_NODE, GUEST_NODE, VM, "WEB_SERVER", "BUNDLE");
        // The user has confined a new service to one node.
        exempt("RES-28", NO_CASE, "WEB_SERVER");
        // The user has chosen a preferred node, to which the service fails back.
        exempt("RES-42", "failback", "LOCATION");
        // The user has chosen watchdog fencing for two nodes, which the dialog does not propose.
        exempt("FEN-42", "beside-devices", WATCHDOG_LEVEL);
    }

    private void exempt(String rule, String caseId, String... sources) {
        for (String source : sources) {
            all.add(new Exemption(rule, caseId, source));
        }
    }

    boolean covers(OfferedChange change, Finding finding) {
        Exemption needed = new Exemption(finding.rule(), finding.caseId().orElse(NO_CASE), change.source());
        used.add(needed);
        return all.contains(needed);
    }

    List<Exemption> unused() {
        return all.stream().filter(exemption -> !used.contains(exemption)).toList();
    }
}
