package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.agents.AgentCatalogue;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.rules.CheckResult.Unjudged;
import org.quorate.rules.GoalRule;
import org.quorate.rules.MissingData;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Prints which rules were skipped for one design. Separates missing input, which makes a check incomplete, from routine skips.
final class SkippedRulesText {

    private final Checked design;
    private final Optional<String> shortfall;
    private final TextOutput out;

    /// @param shortfall why the input was not read completely, as a sentence
    SkippedRulesText(Checked design, Optional<String> shortfall, TextOutput out) {
        this.design = design;
        this.shortfall = shortfall;
        this.out = out;
    }

    /// Whether another file or an `--assume` value would avoid a skip.
    boolean lacksInput() {
        return !byReason(this::needsInput).isEmpty();
    }

    /// Prints these skips: all reasons if the output is verbose, otherwise one line with the main reason.
    void printMissingInput() {
        Collection<List<Unjudged>> groups = byReason(this::needsInput);
        if (out.isVerbose()) {
            shortfall.ifPresent(reason -> out.line(Style.BOLD, "INCOMPLETE: " + reason));
            groups.forEach(rules -> out.line(Style.BOLD, "INCOMPLETE: %s skipped. %s %s (%s)".formatted(Count.of(rules.size(), "rule"),
                    rules.getFirst().reason(), advice(rules.getFirst().missing()), ids(rules))));
            return;
        }
        int count = groups.stream().mapToInt(List::size).sum();
        String reason = shortfall.orElseGet(() -> shortReason(Collections.max(groups, Comparator.comparingInt(List::size)).getFirst()));
        out.unwrapped("", Style.BOLD, "INCOMPLETE: " + (count == 0 ? "" : Count.of(count, "rule") + " skipped. ") + reason, "");
    }

    private String shortReason(Unjudged rule) {
        String reason = switch (rule.missing()) {
            case FILE -> rule.reason();
            case CLUSTER_PARTS -> "The input is partial.";
            default -> "A setting is unknown.";
        };
        return reason + " " + advice(rule.missing());
    }

    /// Prints the goals and scenarios that have no verdict, and the mistakes that depend on the Corosync version.
    void printUndecided() {
        design.result().unjudged().stream().filter(rule -> rule.missing() == MissingData.TRANSPORT && !out.isVerbose())
                .forEach(rule -> out.line(Style.WARNING, "%s: %s".formatted(rule.rule(), rule.reason())));
        design.result().unjudged().stream().filter(this::isOfGoals).forEach(rule -> out
                .line(rule.missing() == MissingData.GOAL_DATA ? Style.BOLD : Style.DIM,
                        "%s: %s".formatted(rule.rule(), rule.reason())));
    }

    private boolean isOfGoals(Unjudged rule) {
        return design.rules().check(rule.rule()).filter(GoalRule.class::isInstance).isPresent();
    }

    /// Counts all other skips: `9 rules (no data)`, `1 agent`.
    List<String> routineCounts() {
        List<String> counts = new ArrayList<>();
        int rules = byReason(rule -> !needsInput(rule)).stream().mapToInt(List::size).sum();
        if (rules > 0) {
            counts.add(Count.of(rules, "rule") + " (no data)");
        }
        if (!unknownAgents().isEmpty()) {
            counts.add(Count.of(unknownAgents().size(), "agent"));
        }
        return counts;
    }

    /// Prints all other skips.
    void printRoutine() {
        for (List<Unjudged> rules : byReason(rule -> !needsInput(rule))) {
            out.line(Style.DIM, "Skipped %s: %s".formatted(ids(rules), rules.getFirst().reason()));
        }
        List<String> agents = unknownAgents();
        if (!agents.isEmpty()) {
            out.line(Style.DIM, "Skipped the parameters and timeouts of %s: Quorate has no metadata for %s.".formatted(
                    Names.listed(agents), Count.form(agents.size(), "this agent", "these agents")));
        }
        if (design.isImported() && design.result().unjudged().stream().anyMatch(rule -> rule.missing().isDesignData())) {
            out.line(Style.DIM, "To add racks, power and networks, create a design with 'quorate import'.");
        }
    }

    /// Commands never show the operations that pcs adds, and few rules need them.
    private boolean needsInput(Unjudged rule) {
        boolean lacksOnlyOperations = rule.missing() == MissingData.CLUSTER_PARTS && design.design().topology().cluster().unknown().stream()
                .filter(ClusterPart::steers).allMatch(ClusterPart.OPERATIONS::equals);
        return (rule.ofFile() && !lacksOnlyOperations) || rule.missing().assumption().isPresent();
    }

    private String advice(MissingData missing) {
        if (missing.assumption().isPresent()) {
            return "Use --assume %s=VALUE.".formatted(missing.assumption().get());
        }
        if (shortfall.isPresent()) {
            return "Correct the input that could not be read, or add the CIB and corosync.conf.";
        }
        if (missing == MissingData.FILE) {
            return "Add the file and check again.";
        }
        return AssumeNothingElse.none(design.design()).equals(design.design()) ? "Add the CIB and check again."
                : "Add the CIB, or use --assume rest=none.";
    }

    private Collection<List<Unjudged>> byReason(Predicate<Unjudged> wanted) {
        return design.result().unjudged().stream().filter(rule -> !isOfGoals(rule)).filter(wanted)
                .collect(Collectors.groupingBy(Unjudged::reason, LinkedHashMap::new, Collectors.toList())).values();
    }

    private static String ids(List<Unjudged> rules) {
        return rules.stream().map(Unjudged::rule).collect(Collectors.joining(", "));
    }

    /// System services have no parameters.
    private List<String> unknownAgents() {
        return design.design().topology().all(Primitive.class).map(Primitive::agent).distinct()
                .filter(agent -> agent.standard().matches("ocf|stonith") && AgentCatalogue.bundled().find(agent).isEmpty())
                .map(AgentName::toString).toList();
    }
}
