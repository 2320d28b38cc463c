package org.quorate.analysis.unknown;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.text.Names;

/// Names the files that would complete an import.
public final class MissingFiles {

    private MissingFiles() {
    }

    /// A file, and the settings from it that predictions need.
    private enum Source {
        COROSYNC("corosync.conf", "/etc/corosync/corosync.conf", "two_node", "auto_tie_breaker", "token"),
        SBD("the SBD configuration", "/etc/sysconfig/sbd (or /etc/default/sbd) from a node", "SBD_DEVICE", "SBD_WATCHDOG_TIMEOUT"),
        SBD_HEADER("the SBD configuration", "the output of 'sbd -d DISK dump' from a node", "msgwait"),
        CIB("the CIB", "the CIB", Gap.FENCE_DEVICES);

        private final String brief;
        private final String full;
        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<String> options;

        Source(String brief, String full, String... options) {
            this.brief = brief;
            this.full = full;
            this.options = List.of(options);
        }
    }

    /// Returns a line for each missing file, with what is assumed in its place.
    public static List<String> of(Facts facts) {
        List<String> lines = new ArrayList<>();
        for (Source source : Source.values()) {
            List<String> assumptions = gaps(facts, source).stream().map(gap -> gap.text() + ".").toList();
            if (!assumptions.isEmpty()) {
                lines.add("Also import %s. %s".formatted(source.full, String.join(" ", assumptions)));
            }
        }
        return lines;
    }

    /// The same in one short sentence: `Without corosync.conf, defaults are assumed.`
    public static Optional<String> summary(Facts facts) {
        List<Source> missing = Stream.of(Source.values()).filter(source -> !gaps(facts, source).isEmpty()).toList();
        String assumed = !missing.contains(Source.CIB) ? "defaults are"
                : missing.size() == 1 ? "working fencing is" : "defaults and working fencing are";
        List<String> files = missing.stream().map(source -> source.brief).distinct().toList();
        return files.isEmpty() ? Optional.empty() : Optional.of("Without %s, %s assumed.".formatted(Names.listed(files), assumed));
    }

    private static List<Gap> gaps(Facts facts, Source source) {
        return Gap.of(facts).stream().filter(gap -> source.options.contains(gap.option())).toList();
    }
}
