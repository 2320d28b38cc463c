package org.quorate.cli;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.quorate.finding.UnusableFileException;
import org.quorate.lab.LabPlan;
import org.quorate.lab.Unavailable;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The arguments that select the design of a lab.
final class LabDesign {

    @Parameters(paramLabel = "DESIGN", arity = "1..*", description = "A design file, or a CIB and its corosync.conf.")
    private List<String> inputs = List.of();

    @Option(names = "--max-nodes", paramLabel = "N", description = "Allow this many cluster nodes (default: ${DEFAULT-VALUE}).")
    private int clusterNodes = LabPlan.Size.LIMIT.clusterNodes();

    @Option(names = "--max-other-nodes", paramLabel = "N",
            description = "Allow this many remote and guest nodes (default: ${DEFAULT-VALUE}).")
    private int otherNodes = LabPlan.Size.LIMIT.otherNodes();

    @Mixin
    private final ProfileOption profile = new ProfileOption();

    LabPlan.Size limit() {
        return new LabPlan.Size(clusterNodes, otherNodes);
    }

    LabPlan read(DesignFiles files) throws Refusal, IOException, UnusableFileException {
        DesignFiles.Named named = files.readOne(inputs);
        LabPlan plan = LabPlan.of(profile.checkerForPrediction(named.design(), named.name()).described(named.design()));
        Optional<String> refusal = plan.refusal(limit()).or(() -> plan.unavailable().map(Unavailable::text));
        if (refusal.isPresent()) {
            throw new Refusal(refusal.get() + (plan.size().exceeds(limit()) ? " To run it anyway, use --max-nodes %d --max-other-nodes %d."
                    .formatted(plan.size().clusterNodes(), plan.size().otherNodes()) : ""));
        }
        return plan;
    }

    static List<List<Event>> events(LabPlan plan, List<List<String>> steps) throws Refusal {
        try {
            return WhatIf.of(plan.facts()).words().instants(steps);
        } catch (UnclearEventException unclear) {
            throw new Refusal(Objects.toString(unclear.getMessage()));
        }
    }
}
