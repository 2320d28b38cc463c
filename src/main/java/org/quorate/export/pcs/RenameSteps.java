package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.text.DataFile;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// The work around a stop in which the cluster gets a new name. Pacemaker and shared storage keep copies of the old one.
///
/// Source: pcs 0.12.3 lib/commands/cluster/misc.py (`rename`)
final class RenameSteps {

    private static final List<Usage> USAGES =
            DataFile.lines(RenameSteps.class, "/export/pcs/cluster-name-users.txt").map(Usage::parse).toList();

    /// A kind of storage that records the cluster's name.
    private record Usage(String agent, String parameter, String value, String storage, boolean isBefore, String work) {

        static Usage parse(String line) {
            String[] cells = line.split(" \\| ");
            String[] selector = cells[1].split("=");
            return new Usage(cells[0], selector[0], selector[1], cells[2], cells[3].equals("before"), cells[4]);
        }

        boolean appliesTo(Primitive resource) {
            return resource.agent().type().equals(agent) && resource.parameter(parameter).filter(value::equalsIgnoreCase).isPresent();
        }

        /// A resource that does not name its storage shares it with no other.
        Object storageOf(Primitive resource) {
            return resource.parameter(storage).map(Object.class::cast).orElse(resource.id());
        }
    }

    /// @param resources all that use it, such as those of the logical volumes of one volume group
    private record Storage(List<Primitive> resources, Usage usage) {
    }

    private final String name;
    private final List<Storage> storage = new ArrayList<>();

    /// @param running the configuration at the time of the stop
    RenameSteps(Topology running, String name) {
        this.name = name;
        for (Usage usage : USAGES) {
            List<Primitive> users = running.all(Primitive.class).filter(usage::appliesTo).toList();
            Groups.of(users, usage::storageOf).forEach(resources -> storage.add(new Storage(resources, usage)));
        }
    }

    Optional<String> risk() {
        List<String> resources = storage.stream().flatMap(each -> each.resources().stream()).map(Primitive::name).toList();
        return resources.isEmpty() ? Optional.empty()
                : Optional.of(
                        "The storage of %s records the cluster's name, and cannot be used until the manual steps have changed it there."
                                .formatted(Names.listed(resources, resources.size())));
    }

    /// The logical volume below a file system is active only while the cluster runs, so this work precedes the stop.
    List<ManualStep> beforeStop() {
        List<ManualStep> steps = new ArrayList<>();
        for (Storage each : storage) {
            steps.addAll(switched(each.resources(), "Stop %s, whose storage records the cluster's name: pcs resource disable %s --wait"));
            if (each.usage().isBefore()) {
                steps.add(work(each));
            }
        }
        return steps;
    }

    List<ManualStep> afterStart() {
        List<ManualStep> steps = new ArrayList<>();
        steps.add(ManualStep.before("Give Pacemaker the new name, because it keeps the old one: "
                + ShellQuoting.words(List.of("crm_attribute", "--name", "cluster-name", "--update", name))));
        for (Storage each : storage.reversed()) {
            if (!each.usage().isBefore()) {
                steps.add(work(each));
            }
            steps.addAll(switched(each.resources().reversed(), "Start %s again: pcs resource enable %s --wait"));
        }
        return steps;
    }

    private static List<ManualStep> switched(List<Primitive> resources, String form) {
        return resources.stream()
                .map(resource -> ManualStep.before(form.formatted(resource.name(), ShellQuoting.word(resource.name()))).about(resource
                        .id()))
                .toList();
    }

    private ManualStep work(Storage storage) {
        Primitive resource = storage.resources().getFirst();
        String place = resource.parameter(storage.usage().storage()).map(ShellQuoting::word).orElse("STORAGE");
        List<String> pieces = Stream.of(storage.usage().work().split("STORAGE", -1))
                .map(piece -> piece.replace("NEW-NAME", ShellQuoting.word(name))).toList();
        return ManualStep.before(String.join(place, pieces)).about(resource.id());
    }
}
