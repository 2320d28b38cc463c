package org.quorate.cli.output;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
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

    private static final int MOST_AGENTS = 4;

    private final Checked design;
    private final boolean hasUnreadInput;
    private final TextOutput out;

    /// @param hasUnreadInput whether a file was refused or lines were skipped
    SkippedRulesText(Checked design, boolean hasUnreadInput, TextOutput out) {
        this.design = design;
        this.hasUnreadInput = hasUnreadInput;
        this.out = out;
    }

    /// Prints the skips that another file or an `--assume` value would avoid.
    void printMissingInput() {
        for (List<Unjudged> rules : byReason(this::lacksInput)) {
            out.line(Style.BOLD, "INCOMPLETE: %s skipped. %s %s".formatted(Count.of(rules.size(), "rule"), rules.getFirst().reason(),
                    advice(rules.getFirst().missing())) + (out.isVerbose() ? " (" + ids(rules) + ")" : ""));
        }
    }

    /// Prints the goals and scenarios that have no verdict.
    void printUnknownGoals() {
        design.result().unjudged().stream().filter(this::isOfGoals).forEach(rule -> out
                .line(rule.missing() == MissingData.GOAL_DATA ? Style.BOLD : Style.DIM,
                        "Skipped %s: %s".formatted(rule.rule(), rule.reason())));
    }

    private boolean isOfGoals(Unjudged rule) {
        return design.rules().check(rule.rule()).filter(GoalRule.class::isInstance).isPresent();
    }

    /// Prints all other skips.
    void printRoutine() {
        long lackingDesignData = design.result().unjudged().stream().filter(rule -> rule.missing().isDesignData()).count();
        for (List<Unjudged> rules : byReason(rule -> !lacksInput(rule) && (out.isVerbose() || !rule.missing().isDesignData()))) {
            out.line(Style.DIM, "Skipped %s: %s".formatted(ids(rules), rules.getFirst().reason()));
        }
        printUnknownAgents();
        if (lackingDesignData > 0 && !out.isVerbose()) {
            String data = design.isImported() ? "design data, such as racks and power" : "more design data";
            out.line(Style.DIM, "Skipped %s %s. Use --verbose to list %s.".formatted(
                    Count.of(lackingDesignData, "rule that needs", "rules that need"), data, Count.form(lackingDesignData, "it", "them")));
        } else if (lackingDesignData > 0 && design.isImported()) {
            out.line(Style.DIM, "To add racks, power and networks, create a design with 'quorate import'.");
        }
    }

    /// Commands never show the operations that pcs adds, and few rules need them.
    private boolean lacksInput(Unjudged rule) {
        boolean lacksOnlyOperations = rule.missing() == MissingData.CLUSTER_PARTS && design.design().topology().cluster().unknown().stream()
                .filter(ClusterPart::steers).allMatch(ClusterPart.OPERATIONS::equals);
        return (rule.ofFile() && !lacksOnlyOperations) || rule.missing().assumption().isPresent();
    }

    private String advice(MissingData missing) {
        if (missing.assumption().isPresent()) {
            return "Use --assume %s=VALUE.".formatted(missing.assumption().get());
        }
        if (hasUnreadInput) {
            return "Correct the input that could not be read, or add the CIB and corosync.conf.";
        }
        if (missing == MissingData.FILE) {
            return "Add the file and check again.";
        }
        return AssumeNothingElse.none(design.design()).equals(design.design()) ? "Add the CIB and check again."
                : "Add these parts, or use --assume rest=none if the cluster has none.";
    }

    private Collection<List<Unjudged>> byReason(Predicate<Unjudged> wanted) {
        return design.result().unjudged().stream().filter(rule -> !isOfGoals(rule)).filter(wanted)
                .collect(Collectors.groupingBy(Unjudged::reason, LinkedHashMap::new, Collectors.toList())).values();
    }

    private static String ids(List<Unjudged> rules) {
        return rules.stream().map(Unjudged::rule).collect(Collectors.joining(", "));
    }

    /// System services have no parameters.
    private void printUnknownAgents() {
        List<String> agents = design.design().topology().all(Primitive.class).map(Primitive::agent).distinct()
                .filter(agent -> agent.standard().matches("ocf|stonith") && AgentCatalogue.bundled().find(agent).isEmpty())
                .map(AgentName::toString).toList();
        if (!agents.isEmpty()) {
            out.line(Style.DIM, "Skipped the parameters and timeouts of %s: Quorate has no metadata for %s.".formatted(
                    Names.listed(agents, MOST_AGENTS), Count.form(agents.size(), "this agent", "these agents")));
        }
    }
}
