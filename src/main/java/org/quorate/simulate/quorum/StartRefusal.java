package org.quorate.simulate.quorum;

import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.corosync.CorosyncRefusals;
import org.quorate.analysis.corosync.Encryption;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.values.Unread;
import org.quorate.analysis.votes.Votes;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync;
import org.quorate.model.QuorumDevice;

/// Why corosync refuses to start with the options of a design, or Pacemaker on top of it.
///
/// Source: corosync exec/votequorum.c, the errors of `votequorum_readconfig`, exec/vsf_quorum.c (`quorum_exec_init_fn`),
/// exec/totemconfig.c (`put_nodelist_members_to_config`), exec/coroparse.c (`safe_atoq`); Pacemaker lib/cluster/corosync.c (`pcmk__corosync_quorum_connect`),
/// lib/common/watchdog.c
final class StartRefusal {

    private StartRefusal() {
    }

    static Optional<String> of(Facts facts) {
        return ofCorosync(facts).map("Corosync does not start: "::concat).or(() -> ofPacemaker(facts).map("Pacemaker does not start: "::concat));
    }

    private static Optional<String> ofPacemaker(Facts facts) {
        Corosync corosync = facts.topology().cluster().corosync();
        if (corosync.quorumProvider().isEmpty() && !corosync.hasPacemakerPlugin()) {
            return Optional.of("corosync.conf sets no quorum provider");
        }
        if (facts.sbd().isMissed()) {
            return Optional.of(facts.sbd().option() + " is set, but SBD is not running");
        }
        if (facts.sbd().isWithoutDisks() && !facts.sbd().isTimeoutUnknown() && !facts.sbd().trustsSlowDevices()
                && facts.topology().quorumDevice().filter(device -> !facts.sbd().outlasts(device)).isPresent()) {
            return Optional.of("sbd 1.4.2 and later never accepts quorum unless SBD_WATCHDOG_TIMEOUT is longer than the quorum device's sync_timeout");
        }
        return facts.sbd().isWaitTooShort() ? Optional.of(facts.sbd().option() + " is shorter than SBD_WATCHDOG_TIMEOUT") : Optional.empty();
    }

    private static Optional<String> ofCorosync(Facts facts) {
        Corosync corosync = facts.topology().cluster().corosync();
        Optional<Unread> unread = facts.corosyncUnread().stream().findFirst();
        if (unread.isPresent()) {
            return unread.map(option -> "%s is \"%s\" in %s; expected %s".formatted(option.option(), option.value(), option.owner(), option.expected()));
        }
        if (!corosync.quorumProvider().isEmpty() && !Votes.PROVIDERS.contains(corosync.quorumProvider())) {
            return Optional.of("quorum provider " + corosync.quorumProvider() + " does not exist");
        }
        boolean read = corosync.imported();
        if (read && Links.of(facts).isKnet() && facts.topology().all(ClusterNode.class).anyMatch(node -> node.nodeId().isEmpty())) {
            return Optional.of("knet requires a nodeid for each node");
        }
        Optional<String> none = facts.topology().all(ClusterNode.class).flatMap(node -> node.addresses().stream())
                .filter(address -> read && !address.isEmpty() && !Addresses.isPossible(address)).findFirst();
        if (none.isPresent()) {
            return none.map("\"%s\" is not a valid address"::formatted);
        }
        if (Links.of(facts).count() > Links.of(facts).most()) {
            return Optional.of("%d links are configured, but %s supports only %d".formatted(Links.of(facts).count(),
                    Links.of(facts).transport(), Links.of(facts).most()));
        }
        if (read && Links.of(facts).isKnet() && facts.topology().all(ClusterNode.class)
                .map(Links::countOf).filter(links -> links > 0).distinct().count() > 1) {
            return Optional.of("the nodes have different numbers of links");
        }
        Optional<String> unfit = Encryption.of(facts).flatMap(encryption -> encryption.refusal(Links.of(facts)))
                .or(() -> CorosyncRefusals.of(facts).map(CorosyncRefusals.Refusal::text).findFirst());
        if (unfit.isPresent()) {
            return unfit;
        }
        Votes votes = facts.votes();
        boolean tieBreakerOff = corosync.isQuorumOptionOn("auto_tie_breaker") && !votes.tieBreaker();
        if (tieBreakerOff && votes.lastManStanding()) {
            return Optional.of("auto_tie_breaker and last_man_standing with an odd number of votes require wait_for_all");
        }
        return facts.topology().quorumDevice().flatMap(device -> withDevice(device, corosync, votes));
    }

    private static Optional<String> withDevice(QuorumDevice device, Corosync corosync, Votes votes) {
        if (corosync.isQuorumOptionOn("two_node")) {
            return Optional.of("two_node cannot be used with a quorum device");
        }
        if (votes.lastManStanding()) {
            return Optional.of("last_man_standing cannot be used with a quorum device");
        }
        if (votes.tieBreaker()) {
            return Optional.of("auto_tie_breaker cannot be used with a quorum device");
        }
        if (corosync.isQuorumOptionOn("allow_downscale")) {
            return Optional.of("allow_downscale cannot be used with a quorum device");
        }
        Optional<Integer> written = Votes.writtenVotes(device);
        boolean expectedWritten = corosync.positive("expected_votes").isPresent();
        if (written.isEmpty() && expectedWritten) {
            return Optional.of("expected_votes is set, so quorum.device.votes must also be set");
        }
        if (written.isEmpty() && votes.nodes().values().stream().anyMatch(count -> count != 1)) {
            return Optional.of("a node has a quorum_votes value other than 1, so quorum.device.votes must be set");
        }
        return expectedWritten && written.filter(count -> count > 0 && votes.expected() - count < 2).isPresent()
                ? Optional.of("quorum.device.votes is too high for the expected votes") : Optional.empty();
    }
}
