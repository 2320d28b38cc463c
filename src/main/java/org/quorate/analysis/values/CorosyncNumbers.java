package org.quorate.analysis.values;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.analysis.software.ClusterSoftware;
import org.quorate.finding.Similar;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.ElementId;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;

/// The options that corosync takes as whole numbers, or as one of some words. With anything else in one of them it does not start.
///
/// Source: corosync 3.1 exec/coroparse.c (`main_config_parser_cb`, `safe_atoq`), exec/totemconfig.c (`totem_config_validate`), and
/// that of 2.4 for `rrp_mode`
public final class CorosyncNumbers {

    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+");
    private static final long SWITCH = 255;
    private static final long NUMBER_OF_32_BITS = 4_294_967_295L;

    private static final Set<String> TOTEM = Set.of("nodeid", "threads", "token", "token_coefficient", "token_retransmit", "token_warning",
            "hold", "token_retransmits_before_loss_const", "join", "send_join", "consensus", "merge", "downcheck", "fail_recv_const",
            "seqno_unchanged_const", "heartbeat_failures_allowed", "max_network_delay", "window_size", "max_messages", "miss_count_const",
            "knet_pmtud_interval", "knet_mtu", "knet_compression_threshold", "knet_compression_level", "netmtu", "config_version");
    private static final Map<String, Long> LINK = Map.of("mcastport", 65_535L, "ttl", 255L, "knet_link_priority", 255L,
            "knet_ping_interval", NUMBER_OF_32_BITS, "knet_ping_timeout", NUMBER_OF_32_BITS, "knet_ping_precision", NUMBER_OF_32_BITS,
            "knet_pong_count", NUMBER_OF_32_BITS);
    private static final Set<String> QUORUM = Set.of("expected_votes", "votes", "last_man_standing_window", "leaving_timeout");
    private static final Set<String> QUORUM_SWITCHES = Set.of("two_node", "expected_votes_tracking", "allow_downscale", "wait_for_all",
            "auto_tie_breaker", "last_man_standing");
    private static final Map<String, List<String>> WORDS = Map.of("link_mode", List.of("passive", "active", "rr"),
            "ip_version", List.of("ipv4", "ipv6", "ipv4-6", "ipv6-4"));
    /// libknet may know others
    private static final Map<String, List<String>> CRYPTO = Map.of("crypto_cipher", List.of("aes256", "aes192", "aes128", "none"),
            "crypto_hash", List.of("sha512", "sha384", "sha256", "sha1", "md5", "none"), "crypto_model", List.of("nss", "openssl"));
    private static final List<String> RRP_MODES = List.of("passive", "active", "none");
    private static final Set<String> DEVICE = Set.of("timeout", "sync_timeout", "votes");

    private final List<Unread> unread = new ArrayList<>();

    private CorosyncNumbers() {
    }

    public static List<Unread> unread(Topology topology, ClusterSoftware software) {
        CorosyncNumbers numbers = new CorosyncNumbers();
        Corosync corosync = topology.cluster().corosync();
        corosync.totem().forEach((option, value) -> {
            if (TOTEM.contains(option)) {
                numbers.look(List.of(), "totem", option, value, NUMBER_OF_32_BITS);
            }
            numbers.lookForWord(option, value, software.isCorosync2());
        });
        corosync.links().forEach(link -> link.options().forEach((option, value) -> Optional.ofNullable(LINK.get(option))
                .ifPresent(most -> numbers.look(List.of(), "link " + link.number(), option, value, most))));
        corosync.quorum().forEach((option, value) -> {
            if (QUORUM.contains(option) || QUORUM_SWITCHES.contains(option)) {
                numbers.look(List.of(), "quorum", option, value, QUORUM.contains(option) ? NUMBER_OF_32_BITS : SWITCH);
            }
        });
        topology.all(ClusterNode.class).forEach(numbers::look);
        topology.all(QuorumDevice.class).forEach(numbers::look);
        return List.copyOf(numbers.unread);
    }

    static boolean isSwitch(String option) {
        return QUORUM_SWITCHES.contains(option) || option.equals("master_wins");
    }

    private void lookForWord(String option, String value, boolean isCorosync2) {
        Optional<List<String>> all = Optional.ofNullable(WORDS.get(option))
                .or(() -> Optional.of(RRP_MODES).filter(_ -> isCorosync2 && option.equals("rrp_mode")));
        all.filter(known -> !known.contains(value)).map(known -> PacemakerWords.expected(value, known))
                .or(() -> Optional.ofNullable(CRYPTO.get(option))
                        .filter(known -> !known.contains(value) && Similar.to(value, known).isPresent())
                        .map(known -> PacemakerWords.expected(value, known)))
                .ifPresent(expected -> unread.add(PacemakerWords.unread(List.of(), "totem", option, value, expected)));
    }

    private void look(ClusterNode node) {
        Optional.ofNullable(node.corosync().get("quorum_votes"))
                .ifPresent(value -> look(List.of(node.id()), node.name(), "quorum_votes", value, NUMBER_OF_32_BITS));
    }

    private void look(QuorumDevice device) {
        device.options().forEach((option, value) -> {
            if (DEVICE.contains(option) || option.equals("master_wins")) {
                look(List.of(device.id()), device.name(), option, value, DEVICE.contains(option) ? NUMBER_OF_32_BITS : SWITCH);
            }
        });
    }

    private void look(List<ElementId> subjects, String owner, String option, String value, long most) {
        boolean read = NUMBER.matcher(value).matches() && new BigInteger(value).signum() >= 0
                && new BigInteger(value).compareTo(BigInteger.valueOf(most)) <= 0;
        if (!read) {
            String expected = isSwitch(option) ? "0 or 1" : "a whole number up to " + most;
            unread.add(new Unread(subjects, owner, option, value, expected, Optional.empty(), false));
        }
    }
}
