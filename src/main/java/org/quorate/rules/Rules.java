package org.quorate.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.finding.Finding;

/// All rules with their pages. Safe for several threads; a page is read when it is first asked for.
public final class Rules {

    private final List<Rule> checks;
    /// the number of built-in checks, which come first
    private final int builtIn;
    private final List<String> ids;
    private final Map<String, String> idsInAnyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Rule> checksById = new HashMap<>();
    private final Map<String, RulePage> pages = new ConcurrentHashMap<>();

    private Rules(List<Rule> checks, List<String> others, int builtIn) {
        this.builtIn = builtIn;
        this.checks = List.copyOf(checks);
        ids = Stream.concat(checks.stream().map(Rule::id), others.stream()).toList();
        checks.forEach(rule -> checksById.put(rule.id(), rule));
        ids.forEach(id -> idsInAnyCase.putIfAbsent(id, id));
    }

    /// Creates the built-in rules.
    ///
    /// @param others the ids of rules that have only a page
    public static Rules of(List<Rule> checks, List<String> others) {
        return new Rules(checks, others, checks.size());
    }

    /// With more rules after them.
    ///
    /// @throws IllegalArgumentException if an id is taken
    public Rules with(List<? extends Rule> more) {
        List<String> taken = new ArrayList<>(ids);
        more.stream().map(Rule::id).forEach(id -> {
            if (taken.contains(id)) {
                throw new IllegalArgumentException("Two rules have the same ID, " + id + ".");
            }
            taken.add(id);
        });
        return more.isEmpty() ? this : new Rules(Stream.concat(checks.stream(), more.stream()).toList(),
                ids.stream().filter(id -> checks.stream().noneMatch(rule -> rule.id().equals(id))).toList(), builtIn);
    }

    /// Returns how a finding affects the verdicts of goals.
    public GoalImpact goalImpact(Finding finding) {
        return declaration(finding.rule()).impactOf(finding);
    }

    /// Whether the finding's rule declares a [FixExemption].
    boolean exemptsFixes(Finding finding) {
        return declaration(finding.rule()).fixExemption.isPresent();
    }

    /// Whether the findings of a rule can suppress others.
    public boolean canSuppress(String id) {
        return !declaration(id).suppresses.isEmpty();
    }

    /// Returns the defaults for an id without a check.
    RuleDeclaration declaration(String id) {
        return check(id).map(Rule::declaration).orElseGet(() -> new RuleDeclaration(id));
    }

    boolean isCustom(Rule rule) {
        return checks.subList(builtIn, checks.size()).contains(rule);
    }

    /// Those that judge designs, in the order of their ids within each concern.
    public List<Rule> checks() {
        return checks;
    }

    /// Returns the rule with this id, if it checks designs.
    public Optional<Rule> check(String id) {
        return Optional.ofNullable(checksById.get(id));
    }

    /// Whether a finding that a change removed is only suppressed by one that the change added. It then does not count as fixed.
    public boolean isSuppressed(Finding gone, List<Finding> fresh) {
        return !gone.traits().isEmpty() && fresh.stream()
                .filter(worse -> worse.subjects().isEmpty() || !Collections.disjoint(worse.subjects(), gone.subjects()))
                .anyMatch(worse -> !Collections.disjoint(declaration(worse.rule()).suppresses, gone.traits()));
    }

    /// The ids of all rules, those of the exporters last.
    public List<String> ids() {
        return ids;
    }

    /// Every page, in the order of [#ids()].
    public List<RulePage> pages() {
        return ids.stream().map(this::read).toList();
    }

    /// @param id in upper or lower case
    public Optional<RulePage> page(String id) {
        return Optional.ofNullable(idsInAnyCase.get(id)).map(this::read);
    }

    private RulePage read(String id) {
        return pages.computeIfAbsent(id, _ -> check(id).map(Rule::page)
                .orElseGet(() -> RulePage.load(Rules.class, id)));
    }
}
