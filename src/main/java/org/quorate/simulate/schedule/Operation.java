package org.quorate.simulate.schedule;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.Disclosure;
import org.quorate.analysis.values.Durations;
import org.quorate.cib.XmlElement;
import org.quorate.model.Numbers;

/// An entry of a resource's history.
///
/// @param key      as in `operation_key`
/// @param expected the result that was wanted; -1: unknown
/// @param interval in milliseconds
/// @param changed  when it ended, in seconds; 0: unknown
record Operation(XmlElement xml, String key, String task, int call, int status, int result, int expected, long interval, long changed) {

    static final int PENDING = -1;
    static final int DONE = 0;
    static final int ERROR = 4;
    static final int NOT_SUPPORTED = 3;
    static final int HARD = 5;
    static final int FATAL = 6;
    static final int NOT_INSTALLED = 7;
    static final int NOT_CONNECTED = 8;
    static final int NO_DEVICE = 10;
    static final int NO_SECRETS = 11;

    private static final Map<Integer, String> STATUS_TEXTS = Map.of(2, "timed out", NOT_SUPPORTED, "not supported", NOT_INSTALLED,
            "not installed", NOT_CONNECTED, "not connected", NO_DEVICE, "no fence device", NO_SECRETS, "secrets unavailable");
    private static final Map<Integer, String> RESULT_TEXTS = Map.of(1, "error", 2, "invalid parameter", 3, "not implemented", 4,
            "insufficient privileges", 5, "not installed", 6, "not configured", 7, "not running", 8, "promoted",
            9, "failed while promoted");

    static Operation of(XmlElement xml) {
        String transition = xml.attribute("transition-key").orElse("");
        String[] parts = transition.split(":");
        int expected = parts.length >= 3 ? Numbers.integer(parts[2]).orElse(-1) : -1;
        return new Operation(xml, xml.attribute("operation_key").or(() -> xml.attribute("id")).orElse(""), xml.attribute("operation").orElse(""),
                number(xml, "call-id", 0), number(xml, "op-status", 0), number(xml, "rc-code", 0), expected,
                xml.attribute("interval").flatMap(text -> Durations.millis(text + "ms")).orElse(0L), number(xml, "last-rc-change", 0));
    }

    private static int number(XmlElement xml, String attribute, int otherwise) {
        return Numbers.integer(CibTree.text(xml, attribute)).orElse(otherwise);
    }

    /// `timed out (No answer from the peer)`. Empty for a generic error without a reason.
    String resultText() {
        String text = STATUS_TEXTS.getOrDefault(status, RESULT_TEXTS.getOrDefault(result, "exit code " + result));
        String reason = xml.attribute("exit-reason").orElse("").replaceAll("[\\s\\p{Cc}]+", " ").strip();
        if (reason.isEmpty()) {
            return result == 1 && !STATUS_TEXTS.containsKey(status) ? "" : text;
        }
        return "%s (%s)".formatted(text, Disclosure.upToWithheld(reason));
    }

    Optional<Instant> time() {
        return changed > 0 ? Optional.of(Instant.ofEpochSecond(changed)) : Optional.empty();
    }

    boolean isProbe() {
        return task.equals("monitor") && interval == 0;
    }

    /// A probe that only says that the agent is not there.
    ///
    /// Source: lib/common/operations.c (`pcmk_xe_mask_probe_failure`)
    boolean isMaskedProbe() {
        return isProbe() && (result == 5 || result == 2 || status == NOT_INSTALLED);
    }

    boolean isLastFailure() {
        return xml.attribute("id").filter(id -> id.endsWith("_last_failure_0")).isPresent();
    }

    /// Compares operations of different nodes. Without both times, neither is later.
    boolean isLaterThan(Operation other) {
        return other.changed > 0 && changed > other.changed;
    }

    /// Compares the transitions of two operations; 0 unless the same DC has planned both.
    private static int byTransition(Operation a, Operation b) {
        String[] first = a.xml.attribute("transition-key").orElse("").split(":", -1);
        String[] second = b.xml.attribute("transition-key").orElse("").split(":", -1);
        if (first.length < 4 || second.length < 4 || !first[3].equals(second[3])) {
            return 0;
        }
        int one = Numbers.integer(first[1]).orElse(-1);
        int other = Numbers.integer(second[1]).orElse(-1);
        return one < 0 || other < 0 ? 0 : Integer.compare(one, other);
    }

    /// The older first. What is under way is the newest, unless a later transition has planned the other.
    ///
    /// Source: lib/pengine/utils.c (`pe__is_newer_op`)
    static Comparator<Operation> byAge() {
        return (a, b) -> {
            if (a.xml.attribute("id").equals(b.xml.attribute("id")) || a.call == -1 && b.call == -1) {
                return 0;
            }
            if (a.call == -1 || b.call == -1) {
                int planned = byTransition(a, b);
                return planned != 0 ? planned : a.call == -1 ? 1 : -1;
            }
            return a.call != b.call ? Integer.compare(a.call, b.call) : Long.compare(a.changed, b.changed);
        };
    }
}
