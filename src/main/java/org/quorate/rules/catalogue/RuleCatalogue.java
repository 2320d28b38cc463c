package org.quorate.rules.catalogue;

import java.util.Comparator;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.quorate.rules.Rule;
import org.quorate.rules.RulePage;
import org.quorate.rules.RuleProvider;
import org.quorate.rules.Rules;
import org.quorate.rules.UnusableRulesException;
import org.quorate.rules.capacity.CapacityRules;
import org.quorate.rules.domains.DomainRules;
import org.quorate.rules.fencing.coverage.CoverageRules;
import org.quorate.rules.fencing.delays.DelayRules;
import org.quorate.rules.fencing.devices.FenceDeviceRules;
import org.quorate.rules.fencing.levels.LevelRules;
import org.quorate.rules.fencing.sbd.SbdRules;
import org.quorate.rules.goals.GoalRules;
import org.quorate.rules.network.NetworkRules;
import org.quorate.rules.nodes.NodeRules;
import org.quorate.rules.operation.OperationRules;
import org.quorate.rules.quorum.QuorumRules;
import org.quorate.rules.remote.connections.ConnectionRules;
import org.quorate.rules.remote.guests.GuestRules;
import org.quorate.rules.remote.names.NameRules;
import org.quorate.rules.remote.spread.SpreadRules;
import org.quorate.rules.resources.ResourceRules;

/// Provides the rules that apply to every design.
public final class RuleCatalogue {

    /// Rules that no design can break, because they are about what an export does; tests of the exporters keep them.
    private static final List<String> KEPT_BY_EXPORTERS = List.of("REM-26", "EXP-01", "EXP-02", "EXP-03", "EXP-04", "EXP-05", "EXP-06",
            "EXP-07", "EXP-08", "EXP-09", "EXP-10", "EXP-11", "EXP-12");
    private static final Rules BUILT_IN = builtIn();

    private RuleCatalogue() {
    }

    /// Returns the built-in rules, and those of the [RuleProvider]s on the class path.
    public static Rules standard() {
        try {
            ServiceLoader<RuleProvider> providers = ServiceLoader.load(RuleProvider.class, RuleCatalogue.class.getClassLoader());
            List<Rule> custom = providers.stream().flatMap(provider -> provider.get().rules().stream()).toList();
            custom.forEach(RuleCatalogue::requirePage);
            return BUILT_IN.with(custom);
        } catch (ServiceConfigurationError | LinkageError | IllegalArgumentException broken) {
            throw UnusableRulesException.notLoaded(broken);
        }
    }

    /// Otherwise, a mistake in a jar would show only when its rule first finds something.
    private static void requirePage(Rule rule) {
        if (!rule.id().matches(RulePage.ID)) {
            throw UnusableRulesException.of(rule, "needs an id such as SHP-01: three capital letters, a hyphen and two digits", null);
        }
        try {
            rule.page();
        } catch (IllegalArgumentException | IllegalStateException unusable) {
            throw UnusableRulesException.of(rule, "has no usable page (%s)".formatted(unusable.getMessage()), unusable);
        }
    }

    private static Rules builtIn() {
        List<Rule> fencing =
                inOrderOfIds(List.of(CoverageRules.all(), LevelRules.all(), FenceDeviceRules.all(), DelayRules.all(), SbdRules.all()));
        List<Rule> remote = inOrderOfIds(List.of(NameRules.all(), ConnectionRules.all(), GuestRules.all(), SpreadRules.all()));
        Stream<List<Rule>> concerns = Stream.of(QuorumRules.all(), fencing, remote, NodeRules.all(), NetworkRules.all(),
                ResourceRules.all(), CapacityRules.all(), DomainRules.all(), OperationRules.all(), GoalRules.all());
        return Rules.of(concerns.flatMap(List::stream).toList(), KEPT_BY_EXPORTERS);
    }

    private static List<Rule> inOrderOfIds(List<List<Rule>> packages) {
        return packages.stream().flatMap(List::stream).sorted(Comparator.comparing(Rule::id)).toList();
    }
}
