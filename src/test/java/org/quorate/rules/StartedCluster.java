package org.quorate.rules;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.OnlineCib;
import org.quorate.RealTool;

/// What crm_simulate makes of a configuration when all its cluster nodes start from nothing: plan after plan, until nothing moves.
///
/// @param running     the resources that run somewhere, without the numbers of their instances
/// @param lacksDevice whether Pacemaker starts nothing because there is no way to fence
record StartedCluster(Set<String> running, boolean lacksDevice) {

    private static final Pattern RUNNING = Pattern.compile("<resource id=\"([^\":]+)[^>]* active=\"true\"[^>]* nodes_running_on=\"[1-9]");
    private static final String NO_DEVICE = "Resource start-up disabled since no STONITH resources have been defined";
    private static final String SECONDS = "60";
    private static final int PLANS = 6;

    /// @return empty if crm_simulate refuses the configuration
    static Optional<StartedCluster> of(Path folder, String cib) {
        return fromStatus(folder, OnlineCib.of(cib));
    }

    /// The same, beginning with the status in the CIB.
    static Optional<StartedCluster> fromStatus(Path folder, String cib) {
        RealTool simulate = RealTool.require("crm_simulate");
        write(folder.resolve("now.xml"), cib);
        RealTool.Outcome plan;
        int plans = 0;
        do {
            // a few inputs of the regression tests keep the tool busy for minutes
            plan = RealTool.require("timeout").run(folder, SECONDS, simulate.program().toString(), "-S", "-V", "-x", "now.xml", "-O",
                    "now.xml",
                    "--output-as=xml");
            plans++;
        } while (plan.exit() == 0 && plans < PLANS && plan.output().contains("<rsc_action"));
        String reached = plan.output().replaceFirst("(?s).*<revised_cluster_status>", "");
        Set<String> running = RUNNING.matcher(reached).results().map(match -> match.group(1)).collect(Collectors.toSet());
        return plan.exit() == 0 ? Optional.of(new StartedCluster(running, plan.error().contains(NO_DEVICE))) : Optional.empty();
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
