package org.quorate.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.finding.Finding;
import org.quorate.rules.capacity.CapacityRules;
import org.quorate.rules.domains.DomainRules;
import org.quorate.rules.fencing.FencingRules;
import org.quorate.rules.goals.GoalRules;
import org.quorate.rules.network.NetworkRules;
import org.quorate.rules.nodes.NodeRules;
import org.quorate.rules.operation.OperationRules;
import org.quorate.rules.quorum.QuorumRules;
import org.quorate.rules.remote.RemoteRules;
import org.quorate.rules.resources.ResourceRules;

/// All rules with their pages. Safe for several threads; a page is read when it is first asked for.
public final class Rules {

    /// Rules that no design can break, because they are about what an export does; tests of the exporters keep them.
    private static final List<String> KEPT_BY_EXPORTERS = List.of("REM-26", "EXP-01", "EXP-02", "EXP-03", "EXP-04", "EXP-05", "EXP-06",
            "EXP-07", "EXP-08", "EXP-09", "EXP-10", "EXP-11", "EXP-12");
    private static final Rules BUILT_IN = own();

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

    /// The rules of this program, and those of the [RuleProvider]s on the class path.
    public static Rules standard() {
        return standard(Rules.class.getClassLoader());
    }

    static Rules standard(ClassLoader providers) {
        try {
            return BUILT_IN.with(ServiceLoader.load(RuleProvider.class, providers).stream().flatMap(provider -> provider.get().rules().stream()).toList());
        } catch (ServiceConfigurationError | LinkageError | IllegalArgumentException broken) {
            throw new UnusableRulesException(broken);
        }
    }

    private static Rules own() {
        List<Rule> checks = Stream.of(QuorumRules.all(), FencingRules.all(), RemoteRules.all(), NodeRules.all(), NetworkRules.all(), ResourceRules.all(), CapacityRules.all(), DomainRules.all(), OperationRules.all(), GoalRules.all()).flatMap(List::stream).toList();
        return new Rules(checks, KEPT_BY_EXPORTERS, checks.size());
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

    /// Returns the declaration of the built-in rule with this id, if that rule checks designs.
    static Optional<RuleDeclaration> declaration(String id) {
        return BUILT_IN.check(id).map(rule -> ((BuiltInRule) rule).declared);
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
                .flatMap(worse -> check(worse.rule()).stream()).anyMatch(rule -> !Collections.disjoint(rule.suppresses(), gone.traits()));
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
