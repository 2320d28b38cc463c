package org.quorate.export.deployment;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.analysis.Facts;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;

/// Exports a design as a [Deployment].
///
/// @param designText returns the design file with which the last step compares the cluster
public record DeploymentExporter(Function<Design, String> designText) implements Exporter {

    @Override
    public String format() {
        return "deployment";
    }

    @Override
    public boolean printsVerdict(ExportOptions options) {
        return true;
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        return deployment(design, options).overview();
    }

    @Override
    public Optional<String> caution(ExportOptions options) {
        return Optional.of(Deployment.CAUTION);
    }

    public Deployment deployment(Design design, ExportOptions options) {
        Facts facts = Facts.of(design.topology());
        if (facts.nodes().clusterNodes().isEmpty()) {
            LeftOut reason = LeftOut.of("There is nothing to deploy: the design has no cluster nodes. Add a cluster node.");
            return new Deployment(List.of(), List.of(), new ExportResult("", List.of(reason), List.of()));
        }
        DeploymentFiles files = new DeploymentFiles(design, options);
        List<DeploymentStep> steps = new DeploymentSteps(design, facts, files).all(designText.apply(design));
        String text = StepsText.of(design.topology().cluster().name(), steps, options.findings(), files);
        files.add(Deployment.OVERVIEW_FILE, text);
        return new Deployment(steps, files.all(), new ExportResult(text, files.leftOut(), List.of(), files.warnings()));
    }
}
