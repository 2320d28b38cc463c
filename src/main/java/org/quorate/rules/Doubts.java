package org.quorate.rules;

import static java.util.Map.entry;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.QuorumDevice;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.text.Count;

/// The findings that put a prediction in doubt. A rule may know that an agent refuses to start or a device switches the wrong machine, and
/// the prediction may not. So every error and warning counts, unless its rule is listed here as one whose harm predictions show.
public final class Doubts {

    /// Where a prediction shows the harm of an error.
    enum Shown {
        /// a node cannot be fenced
        FENCING,
        /// nodes lose quorum
        QUORUM,
        /// the loss of a node ends with a warning
        DANGER,
        /// a resource does not run
        PLACEMENT,
        /// the error is that the prediction misses a goal of the design, or that there is nothing to predict
        NOT_NEEDED
    }

    static final Map<String, Shown> FOLLOWED = Map.ofEntries(
            entry("FEN-02", Shown.FENCING), entry("FEN-03", Shown.FENCING), entry("FEN-04", Shown.FENCING), entry("FEN-06", Shown.FENCING),
            entry("FEN-25", Shown.FENCING), entry("DOM-02", Shown.FENCING),
            entry("QUO-03", Shown.QUORUM), entry("DOM-01", Shown.QUORUM), entry("DOM-03", Shown.QUORUM),
            entry("DOM-08", Shown.QUORUM),
            entry("FEN-01", Shown.DANGER),
            entry("OPS-03", Shown.PLACEMENT), entry("RES-06", Shown.PLACEMENT), entry("RES-22", Shown.PLACEMENT),
            entry("QUO-01", Shown.NOT_NEEDED), entry("QUO-02", Shown.NOT_NEEDED), entry("NET-07", Shown.NOT_NEEDED),
            entry("CAP-01", Shown.NOT_NEEDED),
            entry("DOM-05", Shown.NOT_NEEDED), entry("DOM-11", Shown.NOT_NEEDED));

    /// Concerns and rules whose warnings predictions show (votes, places, delays, spare parts), or that bear on no failure.
    private static final Set<String> WARNINGS_FOLLOWED =
            Set.of("QUO", "DOM", "CAP", "FEN-23", "FEN-26", "FEN-28", "FEN-29", "FEN-30", "FEN-51", "FEN-61",
                    "NET-05", "NET-06", "NET-07", "NET-11", "NET-12", "NOD-03", "NOD-09", "NOD-10", "OPS-01", "OPS-10", "REM-21",
                    "REM-22",
                    "REM-23", "RES-11", "RES-13", "RES-24", "RES-26", "RES-28", "RES-33", "RES-42", "RES-55", "RES-61");

    /// rules whose notes say that an agent does otherwise than Pacemaker plans
    private static final Set<String> NOTES = Set.of("RES-62");

    private Doubts() {
    }

    /// Those of a design, the worst first. What its files are silent about is taken as nothing, as predictions take it.
    ///
    /// @param standard the rules without a team's own
    /// @param facts    of the design
    public static List<Finding> of(Checker checker, Rules standard, Design design, Facts facts) {
        Set<String> rules = standard.checks().stream().map(Rule::id).filter(id -> !FOLLOWED.containsKey(id))
                .collect(Collectors.toCollection(HashSet::new));
        // a qnetd host that is drawn as the machine of a cluster node fails with that
        facts.topology().quorumDevice().flatMap(QuorumDevice::place).flatMap(facts.nodes()::on).filter(Node::isClusterNode)
                .ifPresent(_ -> rules.remove("QUO-20"));
        Design whole = AssumeNothingElse.none(design);
        return among(checker.findings(whole, whole == design ? facts : Facts.of(whole.topology()), rules), standard).stream()
                .sorted(checker.worstFirst()).toList();
    }

    /// Those among findings. A team's own rules say what the team wants, and not what a cluster does.
    public static List<Finding> among(List<Finding> findings, Rules standard) {
        return findings.stream()
                .filter(finding -> !FOLLOWED.containsKey(finding.rule()) && isGrave(finding)
                        && standard.page(finding.rule()).filter(page -> page.kind() == RulePage.Kind.CHECK).isPresent()).toList();
    }

    private static boolean isGrave(Finding finding) {
        return switch (finding.severity()) {
            case ERROR -> true;
            case WARNING -> !WARNINGS_FOLLOWED.contains(finding.rule()) && !WARNINGS_FOLLOWED.contains(finding.rule().split("-", 2)[0]);
            case INFO -> NOTES.contains(finding.rule());
        };
    }

    /// What stands before them, without a stop.
    public static String heading(int count) {
        return "In doubt: the check has %s that this prediction may not take into account".formatted(Count.of(count, "finding"));
    }
}
