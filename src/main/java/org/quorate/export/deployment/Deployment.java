package org.quorate.export.deployment;

import java.util.List;
import org.quorate.designfile.NewFolder;
import org.quorate.export.ExportResult;

/// The steps of a deployment and their files. Both are empty if the design has no cluster node.
///
/// @param files    every file that a step names, and the overview
/// @param overview the steps as text, with the omissions and warnings of all files
public record Deployment(List<DeploymentStep> steps, List<NewFolder.Entry> files, ExportResult overview) {

    public static final String OVERVIEW_FILE = "steps.txt";

    static final String CAUTION = "These steps create a new cluster. Do not follow them on a cluster that is in use.";
}
