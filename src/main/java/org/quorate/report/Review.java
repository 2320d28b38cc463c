package org.quorate.report;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.advice.Advisor;
import org.quorate.agents.RuntimeValues;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.effective.Origins;
import org.quorate.analysis.nodes.Node;
import org.quorate.diff.Comparison;
import org.quorate.diff.KnownFacts;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.rules.Assessment;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.FindingEntry;
import org.quorate.rules.GoalRule;
import org.quorate.rules.GoalScope;
import org.quorate.rules.MissingData;
import org.quorate.rules.Rules;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.sweep.SweepAssumptions;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// What the engines say of a design: all that a report is made of.
///
/// @param hash    the SHA-256 of the design's text, to which signatures are bound
/// @param facts   in the state of the diagram and the procedures: as found if the cluster was healthy, otherwise with all nodes up
/// @param found   the cluster with its status, if its CIB has one
/// @param entries the findings in the order and groups of `check`
/// @param fresh   the simulation behind the goals, which ignores an imported status
/// @param failures every single failure, for its effect on fencing and capacity
/// @param changes  since an earlier design, when one is named
/// @param stayed   the cluster as its files suggest that it stands after the changes, if services then stand elsewhere than the drawing
///                 has them
/// @param files    that the design was imported from; none: it has a file of its own
public record Review(
        Design design,
        String hash,
        Facts facts,
        Optional<Facts> found,
        Assessment assessment,
        List<FindingEntry> entries,
        WhatIf whatIf,
        WhatIf fresh,
        SweepResult failures,
        Optional<Changes> changes,
        Optional<WhatIf> stayed,
        List<String> files) {

    public Review {
        entries = List.copyOf(entries);
        files = List.copyOf(files);
    }

    /// Reviews a cluster whose CIB may say what runs where.
    ///
    /// @param text   of the design, as in its file
    /// @param status of that CIB
    public static Review of(Design design, String text, Optional<Observed> status, Checker checker) {
        return of(design, text, status, checker, Facts.of(checker.described(design).topology(), Status.ifHealthy(status)));
    }

    /// The same from the findings, simulations and plan that are kept with some facts.
    ///
    /// @param known of the design, with any status
    public static Review of(Design design, String text, Optional<Observed> status, Checker checker, Facts known) {
        Topology topology = checker.described(design).topology();
        // The report prints sentences of the outcomes, so it cannot use those from before a switch or rack was renamed.
        boolean isUsable = known.topology().ownAgents().equals(topology.ownAgents())
                && !Predictions.of(WhatIf.of(known.withoutStatus())).hasFormerNames();
        Facts facts = withStatus(isUsable ? known : Facts.of(topology), Status.ifHealthy(status));
        Optional<Facts> found = status.map(_ -> withStatus(facts, status));
        DesignCheck check = DesignCheck.of(checker, design, facts).withFixesTried(found.orElse(facts));
        Assessment checked = check.assess(lacksCluster(facts) ? GoalScope.REQUIRED : GoalScope.ALL);
        WhatIf fresh = check.verdicts().search().whatIf();
        WhatIf whatIf = StartState.of(facts).isImported() ? WhatIf.of(facts, Engine.BUILT_IN) : fresh;
        return new Review(
                design,
                hash(text),
                StartState.of(facts).isImported() ? facts : facts.withoutStatus(),
                found,
                checked,
                FindingEntry.of(checked.causes(), facts.withoutStatus(), checker.rules()),
                whatIf,
                fresh,
                Sweep.of(fresh.facts(), fresh, false).run(1, (_, _) -> {}, () -> false),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    private static Facts withStatus(Facts facts, Optional<Observed> status) {
        if (status.isEmpty()) {
            return facts.withoutStatus();
        }
        return facts.observed().equals(status) ? facts : Facts.of(facts.asWritten(), status);
    }

    /// The same, with what has changed.
    ///
    /// @param earlier design of the same cluster
    public Review since(Design earlier, Checker checker) {
        return since(earlier, Optional.empty(), List.of(), checker);
    }

    /// The same, naming the files that the earlier design is from.
    ///
    /// @param earlier the cluster of those files, with what only this design knows
    /// @param cluster what a cluster's files say by themselves; empty: the earlier design is from a design file
    public Review since(Design earlier, Optional<Design> cluster, List<String> sources, Checker checker) {
        Design alone = cluster.orElse(earlier);
        Origins said = Facts.of(alone.topology()).origins();
        Optional<String> lacked = facts.origins().cib() && !said.cib() ? Optional.of("The CIB")
                : Optional.of("corosync.conf").filter(_ -> facts.origins().corosync() && !said.corosync());
        Design before = sources.isEmpty() ? earlier : RuntimeValues.deployed(earlier, alone);
        Design after = sources.isEmpty() ? design : RuntimeValues.deployed(design, alone);
        Optional<Observed> status = found.flatMap(Facts::observed);
        KnownFacts known = new KnownFacts(List.of(facts));
        Comparison comparison = cluster.isEmpty() ? Comparison.of(before, after, Status.ifHealthy(status), checker, known)
                : Comparison.keepingSettings(before, after, Status.ifHealthy(status), checker, known);
        Changes changed = Changes.of(comparison, alone, sources.isEmpty() ? checker : checker.forCluster(), sources, lacked);
        Optional<Facts> unchanged = status.map(_ -> Facts.of(checker.described(alone).topology(), status));
        boolean isGuessed = status.isEmpty() && changed.arePending() && said.cib() && !isRefused();
        return new Review(design, hash, facts, unchanged, assessment, entries, whatIf, fresh, failures,
                Optional.of(changed), isGuessed ? after(earlier) : Optional.empty(), files);
    }

    /// The cluster with the changes, if its services then stand elsewhere than after a fresh start. Only a location constraint that
    /// goes gives a reason to think that they stand anywhere. With other nodes, how they get there depends on the order of the work.
    private Optional<WhatIf> after(Design earlier) {
        boolean isReleased = earlier.topology().all(LocationConstraint.class)
                .anyMatch(each -> design.topology().named(LocationConstraint.class, each.name()).isEmpty());
        return Optional.of(Facts.of(earlier.topology())).filter(each -> isReleased && nodeNames(each).equals(nodeNames(facts)))
                .map(each -> WhatIf.changed(each, ChangeScript.beforeThePush(each.topology(), facts.topology()).map(Facts::of), facts))
                .filter(each -> !elsewhere(facts, each).isEmpty());
    }

    private static Set<String> nodeNames(Facts facts) {
        return facts.nodes().all().stream().map(Node::name).collect(Collectors.toSet());
    }

    /// `web on node1 and db on node2`: what stands elsewhere than a fresh start puts it
    Optional<String> leftElsewhere() {
        return stayed.map(left -> Names.listed(
                elsewhere(facts, left).entrySet().stream()
                        .map(each -> Ranges.of(List.copyOf(each.getValue())) + " on " + each.getKey()).toList(),
                4));
    }

    /// by node, the services, groups and virtual machines that a fresh start puts on another one
    private static Map<String, Set<String>> elsewhere(Facts facts, WhatIf begun) {
        Placement fresh = Placement.estimate(facts);
        Map<String, Set<String>> byNode = new TreeMap<>();
        facts.topology().all(Primitive.class).filter(each -> !facts.isFenceDevice(each) && !facts.isRemoteConnection(each))
                .map(Primitive::name)
                .forEach(name -> Optional.ofNullable(begun.running().placement().get(name))
                        .filter(node -> fresh.node(name).filter(other -> !other.equals(node)).isPresent())
                        .ifPresent(node -> byNode.computeIfAbsent(node, _ -> new LinkedHashSet<>())
                                .add(facts.resources().groupOf(name).map(Group::name).orElse(name))));
        return byNode;
    }

    /// A sentence, if the design has a part that the earlier files lack.
    public Optional<String> uncompared() {
        return changes.flatMap(Changes::lacked)
                .map("%s was not compared, so the report omits its original findings and its changes."::formatted);
    }

    /// The same, of a design that was imported.
    ///
    /// @param names of the files
    public Review importedFrom(List<String> names) {
        return new Review(design, hash, facts, found, assessment, entries, whatIf, fresh, failures, changes, stayed,
                names);
    }

    /// The SHA-256 of a design's text.
    public static String hash(String text) {
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
    }

    /// Returns a sentence on the states that the report uses; empty if there is no status.
    public Optional<String> states() {
        return found.map(_ -> StartState.of(facts).isImported()
                ? "The diagrams and procedures start from the imported status. Failures are predicted with all nodes up."
                : "The report starts with the cluster as found. Predictions and procedures use a fresh start, with all nodes up.");
    }

    public Checker checker() {
        return assessment.check().checker();
    }

    /// The findings of the rules, without missed goals.
    public CheckResult result() {
        return assessment.check().ofRules();
    }

    /// The findings of `check`, which include the missed goals.
    public CheckResult checked() {
        return assessment.result();
    }

    /// The source of every statement about survival and downtime.
    public GoalMatrix goals() {
        return lacksCluster(facts) ? GoalMatrix.EMPTY : assessment.goals();
    }

    public Rules rules() {
        return checker().rules();
    }

    Advisor advisor() {
        return new Advisor(checker(), design, fresh.facts());
    }

    String title() {
        return design.title().isBlank() ? "Unnamed cluster" : design.title();
    }

    /// Whether nothing can be accepted or predicted: there are errors, or nothing is known of resources and fencing.
    boolean isRefused() {
        return result().count(Severity.ERROR) > 0 || lacksCluster(facts);
    }

    private static boolean lacksCluster(Facts facts) {
        return !facts.origins().cib() || facts.nodes().clusterNodes().isEmpty();
    }

    /// Whether a goal or a saved scenario is missed or unknown.
    boolean hasOpenGoals() {
        return goals().verdict().filter(worst -> worst == GoalVerdict.NOT_MET || worst == GoalVerdict.UNKNOWN).isPresent();
    }

    /// Returns the assumptions of the predictions that are no condition of a verdict.
    List<String> otherAssumptions() {
        return goals().assumptions().stream().filter(each -> !each.isCondition()).map(Assumption::text).toList();
    }

    /// What the cluster runs for its users: no fence devices, and no connections to nodes.
    List<Primitive> services() {
        return facts.topology().all(Primitive.class).filter(facts.topology()::isService).toList();
    }

    /// `arb in standby`: the nodes that the design itself keeps from work
    Optional<String> setAside() {
        List<String> states = Stream.of(Map.entry("standby", whatIf.running().standby()),
                Map.entry("maintenance", whatIf.running().maintenance()))
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> Ranges.of(each.getValue().stream().sorted().toList()) + " in " + each.getKey()).toList();
        return states.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", states));
    }

    /// A sentence on the findings, accepted ones too, whose harm the predictions do not show.
    Optional<String> doubts() {
        return Wording.doubted(Stream.concat(result().findings().stream(), result().muted().stream().map(CheckResult.Muted::finding))
                .toList(),
                rules(), facts).map("The predictions may be wrong: they may omit the impact of findings (%s)."::formatted);
    }

    /// The resources that do not run although nothing has failed.
    List<String> idle() {
        Outcome started = facts.keep(Outcome.class, "started", () -> fresh.next(fresh.running(), List.of()));
        return started.fates(Turn.IDLE).map(Fate::resource).distinct().toList();
    }

    /// The services that nothing recovers: those that the design leaves unmanaged, and those on a node in maintenance.
    List<String> unmanaged() {
        Services services = Services.of(fresh.facts());
        List<String> asFound = found.flatMap(FoundState::of).map(FoundState::unmanaged).orElse(List.of());
        return Stream.concat(services.unmanaged().stream(),
                services.workloads().filter(unit -> unit.enabled().stream().anyMatch(asFound::contains)).map(Services.Unit::name))
                .distinct().toList();
    }

    /// The outcome without any event.
    Outcome stable() {
        return facts.keep(Outcome.class, "stable", () -> whatIf.next(whatIf.running(), List.of()));
    }

    /// The quorum with all nodes up.
    QuorumState quorum() {
        return QuorumState.of(facts.withoutStatus());
    }

    /// Whether a rule was skipped for the missing corosync.conf, which page 1 reports.
    boolean lacksOnlyCorosync(CheckResult.Unjudged skipped) {
        return skipped.missing() == MissingData.FILE && facts.origins().cib() && quorum().missingFile().isPresent();
    }

    /// `2 cluster nodes may fail while the quorum device answers, and none without it`
    String allowance() {
        QuorumTable quorum = quorum().table();
        if (facts.votes().device() == 0 || quorum.tolerated().orElse(0) == 0) {
            return quorum.allowance();
        }
        int without = QuorumOutlook.of(facts.withoutStatus()).toleratedWithoutDevice().orElse(0);
        return "%s while the quorum device is reachable, and %s without it".formatted(quorum.allowance(),
                without == 0 ? "none" : without);
    }

    /// Whether the design began as a cluster, in which services may stand anywhere.
    boolean isOfCluster() {
        return design.topology().cluster().importedCib();
    }

    /// Whether the report is for the owner of a cluster, who wants a short page 1, and not for those who sign a design.
    boolean isForOwner() {
        return found.isPresent() || !files.isEmpty();
    }

    /// Whether there are changes that the cluster does not have yet.
    boolean isAheadOfCluster() {
        return changes.filter(Changes::arePending).isPresent();
    }

    /// Whether the status reports lost quorum, an unclean node, or a failed or blocked resource.
    boolean hasFailureNow() {
        return found.flatMap(FoundState::of).filter(FoundState::hasFailure).isPresent();
    }

    /// Whether the design assumes a correction on the hosts that no change of the cluster makes.
    boolean needsWorkOnHosts() {
        return changes.filter(each -> !each.found().refuted().isEmpty()).isPresent();
    }

    /// Whether the design is the unchanged import of a cluster that has run, so that nothing remains to be installed.
    boolean isInstalled() {
        return !files.isEmpty() && found.isPresent() && !isAheadOfCluster();
    }

    /// What no failure was tried of.
    SweepAssumptions granted() {
        return facts.keep(SweepAssumptions.class, "", () -> SweepAssumptions.of(facts));
    }

    /// The entries that do not hold up the signature. Missed goals are decisions.
    List<FindingEntry> notes() {
        return entries.stream().filter(entry -> !ofRules(entry).isEmpty() && !needsCorrection(entry)).toList();
    }

    /// Returns an entry's findings without missed goals.
    List<Finding> ofRules(FindingEntry entry) {
        return entry.findings().stream().filter(each -> rules().check(each.rule()).filter(GoalRule.class::isInstance).isEmpty()).toList();
    }

    private boolean needsCorrection(FindingEntry entry) {
        return ofRules(entry).stream().anyMatch(Review::needsCorrection);
    }

    /// `2 errors, 1 warning, 3 info`, as in the verdict of `check`
    String counts() {
        return Stream.of(Severity.values()).filter(severity -> severity != Severity.INFO || checked().count(severity) > 0)
                .map(severity -> severity.counted(checked().count(severity))).collect(Collectors.joining(", "));
    }

    /// Whether a finding holds up the signature. A warning about a failure that no goal requires does not.
    static boolean needsCorrection(Finding finding) {
        return finding.severity() == Severity.ERROR || (finding.severity() == Severity.WARNING && !finding.has(Trait.NO_GOAL));
    }

    /// What has to be corrected: notes are no mistakes.
    List<FindingEntry> corrections() {
        return entries.stream().filter(this::needsCorrection).toList();
    }
}
