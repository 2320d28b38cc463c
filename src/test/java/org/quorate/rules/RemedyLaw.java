package org.quorate.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.schedule.Scheduler;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.placement.Engine;

/// What every remedy promises, held against those that a design offers: applied alone, its finding goes, nothing new is wrong, no
/// node loses a way to be fenced, no single failure does more harm, and what ran still runs.
final class RemedyLaw {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static final String HOW = "DOM-02|DOM-10|FEN-2[3-8]|FEN-51";

    /// what a fault keeps from being seen: by its rule, the rules that judge once it is gone
    private static final Map<String, String> HIDDEN = Map.ofEntries(
            Map.entry("FEN-03", HOW), Map.entry("FEN-04", HOW), Map.entry("FEN-09", HOW),
            Map.entry("FEN-17", HOW), Map.entry("FEN-19", "REM-22|RES-28"), Map.entry("FEN-22", HOW),
            Map.entry("FEN-15", HOW), Map.entry("FEN-18", HOW), Map.entry("FEN-49", HOW), Map.entry("DOM-01", "DOM-02|DOM-11"),
            Map.entry("NET-15", "NET-0[78]"), Map.entry("REM-03", "REM-23"), Map.entry("REM-07", "RES-28"),
            Map.entry("RES-05", "REM-22"), Map.entry("RES-22", "RES-24"),
            Map.entry("RES-29", "RES-24"), Map.entry("RES-40", "RES-30"));

    /// faults that make failures look harmless: storage has no users, a remote node is none, a machine runs several
    /// times, or what ties a service to a node is not in force
    private static final Set<String> HARMLESS = Set.of("DOM-12", "REM-01", "REM-07", "REM-08", "REM-09", "RES-05");

    /// How a design stands.
    private static final class Standing {

        private final Design design;
        private final Facts facts;
        private final DesignCheck checked;
        private final List<Finding> findings;
        private final Map<ElementId, FencingMatrix.Row> ways = new HashMap<>();
        private final Map<Part, SweepResult.Failure> failures = new HashMap<>();
        private final Map<String, ElementId> ids = new HashMap<>();
        private final Map<Optional<CrmSimulate>, Set<ElementId>> running = new HashMap<>();
        private boolean refused;

        Standing(Design design) {
            this.design = design;
            facts = Facts.of(design.topology());
            checked = DesignCheck.of(CHECKER, design, facts);
            findings = checked.findings();
            FencingMatrix.of(facts).rows().forEach(row -> ways.put(row.node().element(), row));
            Sweep.of(facts, WhatIf.of(facts, Engine.BUILT_IN), false).run(1, (_, _) -> {}, () -> false)
                    .failures().forEach(failure -> failures.put(failure.failed().getFirst(), failure));
            design.topology().all(Primitive.class).forEach(primitive -> ids.put(primitive.name(), primitive.id()));
        }

        Set<ElementId> running(Optional<CrmSimulate> tool) {
            return running.computeIfAbsent(tool, this::placed);
        }

        private Set<ElementId> placed(Optional<CrmSimulate> tool) {
            SchedulingProblem problem = SchedulingProblem.of(facts);
            ClusterState started = ClusterState.settled(problem);
            Assignment assignment;
            try {
                assignment = tool.isPresent() ? tool.get().assign(StatusWriting.cib(started)) : Scheduler.assign(problem, started);
            } catch (CrmSimulate.Failure refusal) {
                refused = true;
                return Set.of();
            }
            return assignment.places().entrySet().stream().filter(place -> place.getValue().runs())
                    .map(place -> Assignment.resource(place.getKey()))
                    .filter(name -> design.topology().named(Primitive.class, name).filter(found -> !design.topology().isFenceDevice(found))
                            .isPresent())
                    .map(ids::get).collect(Collectors.toSet());
        }

        Set<ElementId> services(List<String> names) {
            return names.stream().map(ids::get).filter(Objects::nonNull).collect(Collectors.toSet());
        }
    }

    private RemedyLaw() {
    }

    /// @param tool also asked what runs; empty: the built-in scheduler alone
    /// @return a sentence for each promise that a remedy breaks
    static List<String> broken(Design design, Optional<CrmSimulate> tool) {
        Standing before = new Standing(design);
        List<String> broken = new ArrayList<>();
        for (Finding finding : before.findings) {
            for (Fix fix : finding.fixes()) {
                String remedy = "%s (%s) %s: ".formatted(finding.rule(), finding.message(), fix.label());
                Design changed = before.checked.completed(fix.edit()).apply(design);
                if (changed.equals(design)) {
                    broken.add(remedy + "changes nothing");
                    continue;
                }
                Standing after = new Standing(changed);
                broken(finding, before, after, tool).forEach(sentence -> broken.add(remedy + sentence));
                if (!fix.choice()) {
                    ChangeGuard.ofFixWithoutFailures(before.checked, after.checked).prices()
                            .forEach(price -> broken.add(remedy + price.line()));
                }
            }
        }
        return broken;
    }

    /// Remedies that are harmless alone need not be so together: the same promises for each step of `fix`.
    static List<String> brokenInTurn(Design design) {
        List<String> broken = new ArrayList<>();
        Standing before = new Standing(design);
        for (Correction step : new Fixer(CHECKER).fix(DesignCheck.of(CHECKER, design), List.of()).applied()) {
            Standing after = new Standing(step.fix().edit().apply(before.design));
            broken(step.finding(), before, after, Optional.empty()).forEach(sentence -> broken.add(step.fix().label() + ": " + sentence));
            before = after;
        }
        return broken;
    }

    private static List<String> broken(Finding finding, Standing before, Standing after, Optional<CrmSimulate> tool) {
        List<String> broken = new ArrayList<>();
        if (after.findings.stream().anyMatch(left -> left.id().equals(finding.id()))) {
            broken.add("the finding stays");
        }
        String hidden = HIDDEN.getOrDefault(finding.rule(), "");
        after.findings.stream().filter(fresh -> fresh.severity() != Severity.INFO && !fresh.rule().matches(hidden))
                .filter(fresh -> before.findings.stream().noneMatch(known -> isSame(known, fresh)))
                .filter(fresh -> !isAboutTheRestOfTheGroup(finding, fresh, after))
                .forEach(fresh -> broken.add("brings " + fresh.rule() + " " + fresh.message()));
        before.ways.forEach((node, row) -> {
            FencingMatrix.Row now = after.ways.get(node);
            if (now != null && row.verdict().isPossible() && !now.verdict().isPossible()) {
                broken.add(row.node().name() + " can no longer be fenced: " + now.verdict().text());
            }
        });
        if (!HARMLESS.contains(finding.rule())) {
            before.failures.forEach((part, failure) -> Optional.ofNullable(after.failures.get(part))
                    .filter(_ -> !losesItsFiles(finding, before, failure))
                    .ifPresent(now -> worse(before, failure, after, now)
                            .ifPresent(harm -> broken.add("when %s fails, %s".formatted(part, harm)))));
        }
        List<Optional<CrmSimulate>> engines = tool.isPresent() ? List.of(Optional.empty(), tool) : List.of(Optional.empty());
        for (Optional<CrmSimulate> engine : engines) {
            Set<ElementId> stopped = new HashSet<>(before.running(engine));
            stopped.removeAll(after.running(engine));
            if (after.refused && !before.refused) {
                broken.add("crm_simulate refuses what comes of it");
            } else if (!stopped.isEmpty()) {
                broken.add("%s no longer runs%s".formatted(stopped, engine.isPresent() ? " for crm_simulate" : ""));
            }
        }
        return broken;
    }

    /// A member's exclusive location does not confine its group. While the group has a remote connection, it cannot run on that node at
    /// all. Afterwards it can run there and elsewhere (REM-21), also beside another owner of its member's unit (RES-49).
    private static boolean isAboutTheRestOfTheGroup(Finding fixed, Finding fresh, Standing after) {
        if (!fixed.rule().equals("REM-07") || !Set.of("REM-21", "RES-49").contains(fresh.rule())) {
            return false;
        }
        Topology topology = after.design.topology();
        Group group = topology.find(fixed.subjects().getLast(), Group.class).orElseThrow();
        List<String> confined = topology.all(LocationConstraint.class).filter(each -> each.discovery().equals(Optional.of("exclusive")))
                .flatMap(each -> each.resources().stream()).filter(group.members()::contains).toList();
        return !confined.isEmpty() && (fresh.subjects().contains(group.id())
                || !Collections.disjoint(fresh.subjects(), after.services(confined)));
    }

    /// A service that nothing ties to its file system only seems to outlive the loss of that.
    private static boolean losesItsFiles(Finding finding, Standing before, SweepResult.Failure failure) {
        return finding.rule().equals("RES-38") && Prerequisite.all(before.facts)
                .anyMatch(need -> finding.subjects().contains(need.user().id()) && failure.lost().contains(need.bringer().name()));
    }

    /// the same rule about one of the same things, whatever numbers its sentence has
    private static boolean isSame(Finding known, Finding fresh) {
        return known.rule().equals(fresh.rule())
                && (known.subjects().isEmpty() || !Collections.disjoint(known.subjects(), fresh.subjects()));
    }

    private static Optional<String> worse(Standing before, SweepResult.Failure then, Standing after, SweepResult.Failure now) {
        if (then.quorate() && !now.quorate()) {
            return Optional.of("quorum is lost");
        }
        Set<ElementId> lost = after.services(now.lost());
        lost.removeAll(before.services(then.lost()));
        Set<ElementId> ran = before.running(Optional.empty());
        // what did not run could not be lost
        lost.retainAll(ran);
        Set<ElementId> unfenced = nodes(after, now.unfenceable());
        unfenced.removeAll(nodes(before, then.unfenceable()));
        unfenced.removeIf(node -> before.design.topology().find(node, Primitive.class).isPresent() && !ran.contains(node));
        return !then.quorate() ? Optional.empty() : !unfenced.isEmpty() ? Optional.of(unfenced + " cannot be fenced")
                : lost.isEmpty() ? Optional.empty() : Optional.of(lost + " is lost");
    }

    private static Set<ElementId> nodes(Standing standing, List<String> names) {
        return names.stream().flatMap(name -> standing.facts.nodes().find(name).stream()).map(Node::element).collect(Collectors.toSet());
    }
}
