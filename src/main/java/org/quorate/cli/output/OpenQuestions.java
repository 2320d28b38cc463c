package org.quorate.cli.output;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Gap;
import org.quorate.model.Design;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What an imported design does not say and predictions need, and where it stands: asked for at once, and not after the first check.
public final class OpenQuestions {

    private OpenQuestions() {
    }

    /// A sentence for each place where answers are.
    public static List<String> of(Design design) {
        Map<String, List<String>> byPlace = Facts.of(design.topology()).gaps().stream()
                .collect(Collectors.groupingBy(OpenQuestions::place, LinkedHashMap::new,
                        Collectors.mapping(Gap::option, Collectors.toList())));
        byPlace.remove("");
        return byPlace.entrySet().stream().map(entry -> "%s %s not known: %s".formatted(Names.listed(entry.getValue()),
                Count.form(entry.getValue().size(), "is", "are"), entry.getKey())).toList();
    }

    private static String place(Gap gap) {
        return switch (gap.option()) {
            case "SBD_DEVICE", "SBD_WATCHDOG_TIMEOUT" -> "import /etc/sysconfig/sbd (or /etc/default/sbd) of a node as well";
            case "msgwait" -> "'sbd -d DISK dump' on a node prints it; import what it prints as well";
            case "two_node", "auto_tie_breaker", "token" -> "import /etc/corosync/corosync.conf as well";
            case "what fences the nodes" -> "import the CIB as well";
            default -> "";
        };
    }
}
