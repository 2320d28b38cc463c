package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;

/// Derives the protocol of DLM, which gets one address from each Corosync link and needs SCTP to use more than one.
///
/// Source: dlm_controld/action.c (`detect_protocol`); Linux fs/dlm/lowcomms.c (`dlm_tcp_listen_validate`); Red Hat article 3068921
public enum DlmTransport {
    TCP,
    SCTP,
    /// Several links need SCTP, and only dlm.conf can show whether it is selected.
    UNKNOWN;

    private static final Pattern PROTOCOL = Pattern.compile("(?:^|\\s)(?:-r\\s*|--protocol[=\\s]+)(?i:(?<sctp>sctp|1)|tcp|0)\\b");

    public static DlmTransport of(Facts facts, Primitive lockManager) {
        Matcher option = PROTOCOL.matcher(lockManager.parameter("args").orElse(""));
        if (option.find()) {
            return option.group("sctp") == null ? TCP : SCTP;
        }
        if (Links.of(facts).count() < 2 || isLimitedToOneLink(facts)) {
            return TCP;
        }
        boolean hasRedundantRings = !facts.topology().cluster().corosync().totem().getOrDefault("rrp_mode", "none").equals("none");
        return hasRedundantRings && !Links.of(facts).isKnet() ? SCTP : UNKNOWN;
    }

    /// Whether the distribution supports DLM only with TCP on one link.
    public static boolean isLimitedToOneLink(Facts facts) {
        return facts.software().distribution().filter(release -> release.belongsTo("rhel")).isPresent();
    }

    /// Returns the ports on each link that DLM may use, beginning with link 0.
    List<List<String>> portsByLink(List<String> tcp, int links) {
        if (this == TCP) {
            return List.of(tcp);
        }
        List<String> sctp = tcp.stream().map(port -> port.replace("/tcp", "/sctp")).toList();
        List<List<String>> ports = new ArrayList<>(Collections.nCopies(Math.max(1, links), sctp));
        if (this == UNKNOWN) {
            ports.set(0, Stream.concat(tcp.stream(), sctp.stream()).toList());
        }
        return ports;
    }
}
