package org.quorate.app.fencing;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Verdict.Cause;
import org.quorate.analysis.Verdict.Kind;
import org.quorate.analysis.Verdict;
import org.quorate.text.Count;

/// How many nodes can be fenced, in words, without anything visible. What is not known is not counted as if it worked.
public final class FencingWords {

    private final List<Verdict> verdicts;
    private final long guests;

    public FencingWords(FencingMatrix matrix) {
        verdicts = matrix.byDevice().map(FencingMatrix.ByDevice::verdict).toList();
        guests = matrix.withHost().count();
    }

    /// For the status bar: `4 of 5 nodes can be fenced`; where of some nodes nothing is known but that a device is for them,
    /// `5 of 5 nodes have a fence device`. Guest nodes need no device, and are counted apart.
    public String line() {
        return byDevice() + (guests == 0 ? "" : " · " + Count.of(guests, "guest node via its host", "guest nodes via their hosts"));
    }

    private String byDevice() {
        if (verdicts.isEmpty()) {
            return "No nodes to fence";
        }
        long able = verdicts.stream().filter(verdict -> verdict.kind().compareTo(Kind.CONDITIONAL) <= 0).count();
        long unknown = unknown().count();
        if (unknown > 0 && unknown().allMatch(FencingWords::hasDevice)) {
            long unable = verdicts.size() - able - unknown;
            return counted(able + unknown) + Count.form(able + unknown, " has", " have") + " a fence device" + (unable > 0 ? ", " + unable + " cannot be fenced" : "");
        }
        if (unknown == verdicts.size()) {
            return "Fencing of " + Count.of(unknown, "node") + " is unknown";
        }
        long conditional = verdicts.stream().filter(verdict -> verdict.kind() == Kind.CONDITIONAL).count();
        return counted(able) + " can be fenced" + (conditional > 0 ? ", " + conditional + " conditionally" : "") + (unknown > 0 ? ", " + unknown + " unknown" : "");
    }

    /// Of the node that is worst off; unknown where there is no node.
    public Kind worst() {
        return verdicts.stream().map(Verdict::kind).max(Comparator.naturalOrder()).orElse(Kind.UNKNOWN);
    }

    private Stream<Verdict> unknown() {
        return verdicts.stream().filter(verdict -> verdict.kind() == Kind.UNKNOWN);
    }

    private static boolean hasDevice(Verdict verdict) {
        return !verdict.has(Cause.TARGETS_UNKNOWN) && !verdict.has(Cause.WATCHDOG_UNKNOWN);
    }

    private String counted(long count) {
        return count + " of " + Count.of(verdicts.size(), "node");
    }
}
