package org.quorate.simulate.found;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.RealTool;
import org.quorate.cib.XmlText;
import org.quorate.finding.UnusableFileException;
import org.quorate.simulate.found.PacemakersView.Instance;
import org.quorate.simulate.schedule.Action;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.CrmSimulate;
import org.w3c.dom.Element;

/// What crm_simulate does from the status of a CIB.
///
/// @param active  the active instances afterwards
/// @param started the resources that it starts on the way, also by a live migration
record PacemakersRecovery(List<Instance> active, Set<String> started) {

    private static final int MOST_TRANSITIONS = 6;
    private static final Set<String> STARTS = Set.of("start", "migrate_from");

    /// Runs transitions until one leaves the placement as it is.
    static PacemakersRecovery untilStable(Path cib, Path folder) throws IOException {
        Set<String> started = new HashSet<>();
        List<Instance> active = List.of();
        Path input = cib;
        for (int transition = 0; transition < MOST_TRANSITIONS; transition++) {
            Path output = folder.resolve("after-" + transition + ".xml");
            Element result = PacemakersView.parse(RealTool.require("crm_simulate")
                    .run(folder, "-x", input.toString(), "-S", "--output-as=xml", "--save-output=" + output).output());
            if (PacemakersView.within(result, "revised_cluster_status").isEmpty()) {
                // The transition is invalid.
                return new PacemakersRecovery(PacemakersView.active(result, "cluster_status"), started);
            }
            PacemakersView.within(result, "rsc_action").stream().filter(action -> STARTS.contains(action.getAttribute("op")))
                    .forEach(action -> started.add(Assignment.resource(action.getAttribute("resource"))));
            active = PacemakersView.active(result, "revised_cluster_status");
            if (active.equals(PacemakersView.active(result, "cluster_status"))) {
                break;
            }
            input = output;
        }
        return new PacemakersRecovery(active, started);
    }

    /// Runs the part of the first transition that does not wait for a fencing that fails. crm_simulate cannot continue from there.
    static PacemakersRecovery withoutFencingOf(List<String> unfenced, Path cib, PacemakersView before) throws IOException {
        List<Action> executed;
        try {
            executed = CrmSimulate.find(60).orElseThrow().transition(XmlText.parseWithStatus("cib.xml", Files.readString(cib))).graph()
                    .executed(node -> !unfenced.contains(node));
        } catch (CrmSimulate.Failure | UnusableFileException failure) {
            throw new IOException(failure);
        }
        List<Instance> active = new ArrayList<>(before.active());
        active.removeIf(instance -> before.fenced().contains(instance.node()));
        Set<String> started = new HashSet<>();
        for (Action action : executed.stream().sorted(Comparator.comparing(Action::task)).toList()) {
            active.removeIf(instance -> instance.resource().equals(action.resource()) && instance.node().equals(action.node()));
            if (action.task() != Action.Task.FENCE && action.task() != Action.Task.STOP) {
                active.add(new Instance(action.resource(), action.node(), action.task() == Action.Task.PROMOTE));
            }
            if (action.task() == Action.Task.START) {
                started.add(action.resource());
            }
        }
        return new PacemakersRecovery(active, started);
    }
}
