package org.quorate.export.deployment;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.preparation.PreparedHost;
import org.quorate.export.DeploymentStages;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// One stage of a deployment.
///
/// @param joining the machines that no earlier stage has
record DeploymentStage(int number, int count, Design design, MachineGroup joining) {

    static List<DeploymentStage> all(Design whole) {
        int count = DeploymentStages.count(whole.info());
        List<DeploymentStage> stages = new ArrayList<>();
        Set<ElementId> joined = new HashSet<>();
        for (int number = 1; number <= count; number++) {
            Design design = count == 1 ? whole : DeploymentStages.design(whole, number);
            List<PreparedHost> joining =
                    PreparedHost.all(Facts.of(design.topology())).stream().filter(host -> !joined.contains(host.element())).toList();
            joining.forEach(host -> joined.add(host.element()));
            stages.add(new DeploymentStage(number, count, design, new MachineGroup(joining)));
        }
        return stages;
    }

    boolean isFirst() {
        return number == 1;
    }

    String file(String name, String ending) {
        return count == 1 ? name + ending : name + "-" + number + ending;
    }

    String title(String action) {
        return count == 1 ? action : "%s (stage %d of %d)".formatted(action, number, count);
    }

    Secrets secrets() {
        return new PcsExporter().secrets(design);
    }
}
