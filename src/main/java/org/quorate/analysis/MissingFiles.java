package org.quorate.analysis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.text.Names;

/// Names the files that would complete an import.
public final class MissingFiles {

    private MissingFiles() {
    }

    /// Lists the data that predictions need and the design lacks, with one line for each source that has such data.
    public static List<String> of(Facts facts) {
        Map<String, List<String>> bySource = facts.gaps().stream().collect(
                Collectors.groupingBy(MissingFiles::advice, LinkedHashMap::new, Collectors.mapping(Gap::option, Collectors.toList())));
        bySource.remove("");
        return bySource.entrySet().stream().map(entry -> "Not known: %s. %s".formatted(Names.listed(entry.getValue()), entry.getKey()))
                .toList();
    }

    private static String advice(Gap gap) {
        return switch (gap.option()) {
            case "SBD_DEVICE", "SBD_WATCHDOG_TIMEOUT" -> "Also import /etc/sysconfig/sbd (or /etc/default/sbd) from a node.";
            case "msgwait" -> "Also import the output of 'sbd -d DISK dump' from a node.";
            case "two_node", "auto_tie_breaker", "token" -> "Also import /etc/corosync/corosync.conf.";
            case Gap.FENCE_DEVICES -> "Also import the CIB.";
            default -> "";
        };
    }
}
