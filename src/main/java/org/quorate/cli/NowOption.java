package org.quorate.cli;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.cli.output.Beginning;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.model.ClusterPart;
import org.quorate.model.Topology;
import org.quorate.simulate.Status;
import org.quorate.simulate.found.FoundState;
import picocli.CommandLine.Option;

/// The `--now` option, which selects the initial state of a simulation.
final class NowOption {

    @Option(names = "--now", description = "Start from the cluster status in the CIB, instead of with all nodes online.")
    private boolean now;

    /// @throws Refusal if the files do not say how the cluster stands, or which nodes it has
    Facts facts(Topology topology, DesignFiles.Named design) throws Refusal, UnusableFileException {
        Facts facts = Facts.of(topology, now ? Status.of(design.status()) : Optional.empty());
        List<Form> forms = design.files().stream().map(file -> Form.of(file.text())).filter(Form::isConfiguration).distinct().toList();
        if (forms.equals(List.of(Form.PCS_STATUS))) {
            throw new Refusal("A prediction needs the constraints and parameters that place the resources, but " + design.name()
                    + " is a status listing. Use the output of 'cibadmin --query'.");
        }
        if (facts.nodes().clusterNodes().isEmpty() && facts.topology().cluster().unknown().contains(ClusterPart.NODES)) {
            throw new Refusal("A prediction needs nodes, but " + design.name() + " lists none. Add corosync.conf, or a line such as "
                    + "'pcs cluster setup NAME node1 node2' or, for crmsh, 'node node1'.");
        }
        if (facts.origins().lacksNodeList(facts.topology())) {
            throw new Refusal("A prediction needs nodes, but " + design.name() + " has no node list. Add the CIB.");
        }
        if (now && facts.observed().isEmpty()) {
            throw new Refusal("--now needs the cluster status, but " + design.name() + " has none. Use the output of 'cibadmin --query'.");
        }
        return facts;
    }

    /// Empty if the input has no status.
    Optional<Beginning> of(Facts facts, DesignFiles.Named design) throws UnusableFileException {
        Optional<FoundState> found =
                now || !design.hasStatus() ? FoundState.of(facts) : FoundState.of(facts.topology(), design.status());
        return found.map(state -> new Beginning(state, now, facts));
    }
}
