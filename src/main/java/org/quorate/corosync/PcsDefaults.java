package org.quorate.corosync;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.model.ClusterNode;
import org.quorate.model.Distribution;
import org.quorate.model.Ordered;
import org.quorate.model.Topology;

/// What `pcs cluster setup` writes into corosync.conf without being asked, and what a design therefore means when it does
/// not say otherwise.
///
/// Source: pcs/lib/corosync/config_facade.py, ConfigFacade.create and __update_two_node; pcs/lib/commands/cluster.py, setup
public final class PcsDefaults {

    public static final String TRANSPORT = "knet";
    public static final Map<String, String> CRYPTO = Ordered.of("crypto_cipher", "aes256", "crypto_hash", "sha256");
    public static final Map<String, String> LOGGING = Ordered.of("to_logfile", "yes", "logfile", "/var/log/corosync/corosync.log",
            "to_syslog", "yes", "timestamp", "on");

    private PcsDefaults() {
    }

    /// Returns the logging options of a design that specifies none. Corosync does not start without the folder of its log file, so
    /// distributions with different folders share only syslog.
    public static Map<String, String> logging(Topology topology) {
        List<String> files = topology.all(ClusterNode.class).flatMap(node -> node.platform().stream()).distinct()
                .flatMap(platform -> Distribution.find(platform).stream()).map(Distribution::logFile).distinct().toList();
        // an import omits the options if they equal LOGGING
        if (files.isEmpty() || topology.cluster().corosync().imported()) {
            return LOGGING;
        }
        if (files.size() > 1) {
            return Ordered.of("to_syslog", "yes", "timestamp", "on");
        }
        Map<String, String> options = new LinkedHashMap<>(LOGGING);
        options.put("logfile", files.getFirst());
        return options;
    }

    /// Whether pcs writes `two_node: 1`.
    ///
    /// @param quorum options of the section `quorum`
    public static boolean twoNode(int nodes, Map<String, String> quorum, boolean device) {
        return nodes == 2 && !device && !"1".equals(quorum.get("auto_tie_breaker"));
    }
}
