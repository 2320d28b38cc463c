package org.quorate.importing.pcs.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.importing.draft.CorosyncDraft;
import org.quorate.model.ClusterPart;

/// Implements `cluster setup`, `cluster config update` and `cluster destroy`.
final class ClusterSetup {

    private static final String[] KEYWORDS = {"transport", "link", "compression", "crypto", "totem", "quorum"};
    /// Flags of pcs 0.9 that have the name of their option.
    private static final List<String> TOTEM_FLAGS =
            List.of("token", "token_coefficient", "join", "consensus", "netmtu", "miss_count_const", "fail_recv_const");
    private static final Map<String, String> RING_FLAGS =
            new TreeMap<>(Map.of("addr", "bindnetaddr", "mcast", "mcastaddr", "mcastport", "mcastport", "ttl", "ttl"));

    private ClusterSetup() {
    }

    static void setUp(ClusterState state, Arguments words) {
        CorosyncSettings corosync = state.corosync();
        Refusal.unless(!corosync.isSetUp(),
                state.cib().isLoaded() ? "the design already has cluster nodes" : "an earlier command has set up the cluster");
        Optional<String> legacyName = words.value("--name");
        corosync.totem().set("cluster_name", legacyName.orElseGet(() -> words.next("a cluster name")));
        state.describes(ClusterPart.NODES);
        Arguments members = words.until(KEYWORDS);
        do {
            Membership.join(state, members);
        } while (members.hasMore());
        if (legacyName.isPresent()) {
            readLegacyFlags(state, words);
            return;
        }
        String transport = "knet";
        List<Map<String, String>> links = new ArrayList<>();
        while (words.hasMore()) {
            if (words.take("transport")) {
                transport = words.nextIf("knet|udpu?").orElseThrow(() -> new Refusal("the transport must be knet, udp or udpu"));
                corosync.totem().set(words.options("transport"));
            } else if (words.take("link")) {
                links.add(words.options("link"));
            } else if (words.take("quorum")) {
                corosync.quorum().set(words.options("quorum"));
            } else {
                readTotemSection(corosync, words);
            }
        }
        corosync.totem().set("transport", transport);
        Element crypto = corosync.transportOptions("crypto");
        crypto.set(CorosyncDraft.cryptoOfSetup(transport, crypto.attributes()));
        Links.configure(corosync, links);
    }

    private static void readLegacyFlags(ClusterState state, Arguments words) {
        state.reveals(ClusterState.Release.PCS_0_9);
        CorosyncSettings corosync = state.corosync();
        Element totem = corosync.totem();
        words.flag("--local");
        for (String ring : List.of("0", "1")) {
            Element link = corosync.linkOptions(ring);
            RING_FLAGS.forEach((flag, option) -> words.value("--" + flag + ring).ifPresent(value -> link.set(option, value)));
            if (words.flag("--broadcast" + ring)) {
                link.set("broadcast", "yes");
            } else if (!link.has("bindnetaddr", "")) {
                link.set("mcastaddr", link.attributes().getOrDefault("mcastaddr", ring.equals("0") ? "239.255.1.1" : "239.255.2.1"))
                        .set("mcastport", link.attributes().getOrDefault("mcastport", "5405"));
            }
        }
        boolean redundant = corosync.linkNumbers().size() > 1 || !corosync.linkOptions("1").has("bindnetaddr", "");
        totem.set("rrp_mode", words.value("--rrpmode").orElse(redundant ? "passive" : ""))
                .set("secauth", words.value("--encryption").filter("1"::equals).isPresent() ? "" : "off")
                .set("transport", words.value("--transport").orElse("udpu")).set("ip_version", words.flag("--ipv6") ? "ipv6" : "");
        TOTEM_FLAGS.forEach(name -> words.value("--" + name).ifPresent(value -> totem.set(name, value)));
        PcsOptions.names("quorum").forEach(name -> words.value("--" + name).ifPresent(value -> corosync.quorum().set(name, value)));
    }

    static void update(ClusterState state, Arguments words) {
        while (words.hasMore()) {
            if (words.take("transport")) {
                state.corosync().totem().set(words.options("transport"));
            } else {
                readTotemSection(state.corosync(), words);
            }
        }
    }

    private static void readTotemSection(CorosyncSettings corosync, Arguments words) {
        String section = words.nextIf("totem|compression|crypto")
                .orElseThrow(() -> new Refusal("pcs expects a keyword such as transport, totem, compression or crypto"));
        (section.equals("totem") ? corosync.totem() : corosync.transportOptions(section)).set(words.options(section));
    }

    /// Guides destroy an earlier cluster before they set up their own, which has no effect on the result.
    static void destroy(ClusterState state, Arguments words) {
        boolean all = words.flag("--all");
        Refusal.unless(all || !state.corosync().isSetUp(), "it applies to the node where it was run, which is unknown");
        state.reset();
    }
}
