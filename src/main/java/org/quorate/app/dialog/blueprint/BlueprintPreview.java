package org.quorate.app.dialog.blueprint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.blueprint.Addition;
import org.quorate.blueprint.Distributions;
import org.quorate.blueprint.Growth;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.export.pcs.Runner;
import org.quorate.export.svg.ClusterPicture;
import org.quorate.export.svg.ServicesPicture;
import org.quorate.finding.Severity;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.model.Scenario;
import org.quorate.model.TaskGroup;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Engine;

/// Draws, checks and simulates the design that a request creates. Computed in the background.
record BlueprintPreview(DisplayList cluster, DisplayList services, String commands, List<Line> lines, List<TaskGroup> outside,
        String summary) {

    /// @param severity empty for a scenario that is met
    record Line(Optional<Severity> severity, String text) {

        static Line of(Severity severity, String text) {
            return new Line(Optional.of(severity), text);
        }
    }

    static BlueprintPreview of(DesignRequest request, Checker checker) {
        Addition result = request.result();
        Design before = request.before();
        Design after = result.design();
        boolean adding = request.isAdding();
        Facts facts = Facts.withoutFixes(checker.described(after).topology(), Optional.empty());
        List<Line> lines = new ArrayList<>();
        result.warnings().forEach(slip -> lines.add(Line.of(Severity.WARNING, slip)));
        CheckResult check = checker.check(after);
        (adding ? check.beyond(checker.check(before)) : check).findings().stream().filter(finding -> finding.severity() != Severity.INFO)
                .forEach(finding -> lines.add(Line.of(finding.severity(), finding.message())));
        result.changes().forEach(change -> lines.add(Line.of(Severity.WARNING, change)));
        WhatIf whatIf = WhatIf.of(facts, Engine.BUILT_IN);
        after.scenarios().stream().skip(before.scenarios().size()).forEach(scenario -> lines.add(verdict(whatIf, scenario)));
        request.examples()
                .forEach(parameter -> lines.add(Line.of(Severity.WARNING, "Enter the " + parameter.label() + " before you export.")));
        if (!adding && Distributions.of(after).isEmpty()) {
            lines.add(Line.of(Severity.INFO, "Choose the distribution to get its versions, agents and paths."));
        }
        List<ElementId> added = after.topology().all(Resource.class).map(Resource::id)
                .filter(id -> adding && !before.topology().elements().contains(id)).toList();
        ClusterPicture bySite =
                new ClusterPicture(ClusterChoices.INITIAL.withGroupBy(ClusterChoices.GroupBy.SITE), List.of(), Optional.empty());
        return new BlueprintPreview(bySite.draw(after, facts, ExportOptions.DEFAULT).list(),
                ServicesPicture.WHOLE.draw(after, facts, ExportOptions.DEFAULT.withSelect(added)).list(),
                adding ? Runner
                        .omittedFrom(ChangeScript.of(before, after, Differences.between(before, after), ExportOptions.DEFAULT).text())
                        : new PcsExporter().export(after, ExportOptions.DEFAULT.withStyle("plain")).text(),
                lines, TaskGroup.added(before.info(), after.info()),
                (adding ? "Adds " : "Creates ") + Growth.between(before, after) + ".");
    }

    private static Line verdict(WhatIf whatIf, Scenario scenario) {
        try {
            return ScenarioRun.of(whatIf, scenario).checks().stream().filter(check -> !check.isMet()).findFirst()
                    .map(check -> Line.of(Severity.WARNING,
                            "%s: expected that %s, but %s.".formatted(scenario.name(), check.expected(), check.actual().orElseThrow())))
                    .orElseGet(
                            () -> new Line(Optional.empty(), scenario.description().isBlank() ? scenario.name() : scenario.description()));
        } catch (UnclearEventException unclear) {
            return Line.of(Severity.ERROR, scenario.name() + ": " + unclear.getMessage());
        }
    }
}
