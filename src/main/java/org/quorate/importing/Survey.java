package org.quorate.importing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.importing.survey.Domain;
import org.quorate.importing.survey.MachineText;
import org.quorate.importing.survey.NetworkNames;
import org.quorate.importing.survey.Networks;
import org.quorate.importing.survey.SbdText;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Info;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Sbd;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// What nodes say beside the cluster's configuration, as facts of a design: sbd, sizes, watchdogs, networks and their names, versions.
public record Survey(List<NamedText> files) {

    private static final String DISKS = "SBD_DEVICE";
    /// firmware and kernel keep up to this share of the memory that a machine has
    private static final double KEPT_BACK = 0.1;

    public Survey {
        files = List.copyOf(files);
    }

    /// The design with all that the files say.
    Design in(Design design) {
        if (files.isEmpty()) {
            return design;
        }
        Map<ElementId, MachineText> said = machines(design.topology());
        Topology topology = withPlatforms(measured(design.topology(), true), said);
        Set<String> nodes = nodes(topology).keySet();
        MachineText unowned = new MachineText(joined(files.stream().filter(file -> nodes.stream().noneMatch(file::isOf))));
        return design.withTopology(withSbd(NetworkNames.in(Networks.in(topology, said), said, unowned)))
                .withInfo(withVersions(design.info()));
    }

    /// The design with what the files say otherwise, and sbd. What it leaves open of its machines stays open.
    Design against(Design design) {
        return files.isEmpty() ? design : design.withTopology(withSbd(measured(design.topology(), false)));
    }

    /// by the machine of each node of which there are files
    private Map<ElementId, MachineText> machines(Topology topology) {
        Map<ElementId, MachineText> said = new LinkedHashMap<>();
        nodes(topology).forEach((node, machine) -> {
            String text = joined(files.stream().filter(file -> file.isOf(node)));
            if (!text.isEmpty()) {
                said.put(machine, new MachineText(text));
            }
        });
        return said;
    }

    /// The machines of cluster, remote and guest nodes, by the names of the nodes.
    public static Map<String, ElementId> nodes(Topology topology) {
        Map<String, ElementId> nodes = new LinkedHashMap<>();
        topology.all(ClusterNode.class).forEach(node -> node.machine().ifPresent(machine -> nodes.put(node.name(), machine)));
        topology.all(Primitive.class).forEach(primitive -> primitive.machine()
                .ifPresent(machine -> (topology.isRemoteConnection(primitive) ? Optional.of(primitive.name()) : primitive.guestNode())
                        .ifPresent(node -> nodes.put(node, machine))));
        return nodes;
    }

    private static String joined(Stream<NamedText> texts) {
        return texts.map(NamedText::text).collect(Collectors.joining("\n"));
    }

    /// @param adds whether a fact is set that the design leaves open
    private Topology measured(Topology topology, boolean adds) {
        Map<ElementId, Machine> measured = new LinkedHashMap<>();
        machines(topology).forEach((id, text) -> topology.find(id, Machine.class).ifPresent(machine -> {
            Machine sized = sized(machine, text.cores(), text.memory(), adds);
            measured.put(id, sized instanceof Host host ? host.withWatchdog(taken(host.watchdog(), text.watchdog(), adds)) : sized);
        }));
        topology.all(Primitive.class).forEach(primitive -> topology.find(primitive.machine(), VirtualMachine.class)
                .ifPresent(vm -> domain(primitive)
                        .ifPresent(domain -> measured.put(vm.id(), defined(vm, domain, adds)))));
        return topology.withElements(topology.elements().with(List.copyOf(measured.values())));
    }

    private static Machine defined(VirtualMachine vm, Domain domain, boolean adds) {
        Optional<List<String>> known = Optional.of(vm.disks()).filter(disks -> !disks.isEmpty());
        return sized(vm.withDisks(taken(known, domain.disks(), adds).orElse(List.of())), domain.cores(), domain.memory(), adds);
    }

    /// libvirt names a file after its machine
    private Optional<Domain> domain(Primitive primitive) {
        return primitive.parameter("config").map(Survey::fileName).flatMap(wanted -> files.stream().filter(file -> Domain.is(file.text()))
                .filter(file -> fileName(file.name()).equals(wanted) || wanted.equals(new Domain(file.text()).name() + ".xml"))
                .map(file -> new Domain(file.text())).findFirst());
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static Machine sized(Machine machine, Optional<Integer> cores, Optional<Integer> memory, boolean adds) {
        Optional<Integer> other =
                memory.filter(seen -> machine.memory().filter(known -> Math.abs(known - seen) <= KEPT_BACK * known).isEmpty());
        Record counted = Components.with((Record) machine, "cores", taken(machine.cores(), cores, adds));
        return (Machine) Components.with(counted, "memory", taken(machine.memory(), other, adds));
    }

    private static <T> Optional<T> taken(Optional<T> known, Optional<T> seen, boolean adds) {
        return seen.isPresent() && (adds || known.isPresent()) ? seen : known;
    }

    /// Platforms are compared as words, so these have only what every node says, and none is put beside one that somebody wrote.
    private static Topology withPlatforms(Topology topology, Map<ElementId, MachineText> said) {
        Map<ClusterNode, MachineText> nodes = new LinkedHashMap<>();
        topology.all(ClusterNode.class).forEach(node -> node.machine().map(said::get).filter(text -> text.pacemaker().isPresent())
                .ifPresent(text -> nodes.put(node, text)));
        if (topology.all(ClusterNode.class).anyMatch(node -> node.platform().isPresent() && !nodes.containsKey(node))) {
            return topology;
        }
        List<Function<MachineText, Optional<String>>> parts = Stream.<Function<MachineText, Optional<String>>>of(MachineText::architecture,
                MachineText::system, text -> text.pacemaker().map("Pacemaker "::concat))
                .filter(part -> nodes.values().stream().map(part).allMatch(Optional::isPresent)).toList();
        return topology.withElements(topology.elements().with(nodes.entrySet().stream().map(node -> Components.with(node.getKey(),
                "platform",
                Optional.of(parts.stream().flatMap(part -> part.apply(node.getValue()).stream()).collect(Collectors.joining(", ")))))
                .toList()));
    }

    /// A design that names its targets may be the plan of an upgrade.
    private Info withVersions(Info info) {
        MachineText all = new MachineText(joined(files.stream()));
        return new Info(info.title(), info.author(), info.revision(), info.notes(), info.listedTasks(),
                info.pacemaker().or(() -> all.pacemaker().flatMap(Survey::target)), info.pcs().or(() -> all.pcs().flatMap(Survey::target)));
    }

    /// nothing is written for Pacemaker 1 and pcs 0.9
    private static Optional<String> target(String version) {
        return Optional.of(version.substring(0, version.lastIndexOf('.'))).filter(series -> !series.matches("1\\..*|0\\.9"));
    }

    private List<NamedText> ofSbd() {
        return files.stream().filter(file -> new SbdText(file.text()).hasSettings()).toList();
    }

    private static Map<String, String> settings(NamedText file) {
        return new SbdText(file.text()).settings();
    }

    private Topology withSbd(Topology topology) {
        Cluster cluster = topology.cluster();
        Map<String, Integer> header = new SbdText(joined(files.stream())).header();
        return topology
                .withCluster(cluster.withSbd(ofSbd().stream().findFirst().flatMap(file -> sbd(cluster, settings(file))).or(cluster::sbd)
                        .map(sbd -> header.isEmpty() || sbd.disks().isEmpty() ? sbd : sbd.withHeader(header))));
    }

    /// The file is there on every node that has the package; sbd runs if the cluster knows of a watchdog, or if it has disks.
    private static Optional<Sbd> sbd(Cluster cluster, Map<String, String> settings) {
        List<String> disks = Stream.of(settings.getOrDefault(DISKS, "").split("[;\\s]+")).filter(disk -> !disk.isEmpty()).toList();
        Map<String, String> options = new LinkedHashMap<>(settings);
        options.remove(DISKS);
        Map<String, Integer> header = cluster.sbd().filter(known -> known.disks().equals(disks)).map(Sbd::header).orElse(Map.of());
        boolean runs = !disks.isEmpty() || cluster.property("have-watchdog").filter(CibBoolean::isTrue).isPresent();
        return runs ? Optional.of(new Sbd(disks, options, header)) : Optional.empty();
    }

    /// What was used and what was not.
    ///
    /// @param topology with what the files say
    public List<FileProblem> problems(Topology topology) {
        List<FileProblem> problems = new ArrayList<>();
        ofSbd().stream().findFirst().ifPresent(first -> {
            List<String> others = ofSbd().stream().filter(file -> !settings(file).equals(settings(first))).map(NamedText::origin).toList();
            if (topology.cluster().sbd().isEmpty()) {
                problems.add(
                        note(Severity.INFO, "SBD is not in use: no SBD disk is configured, and the cluster reports no watchdog.", first));
            } else if (!others.isEmpty()) {
                problems.add(note(Severity.WARNING, "The SBD settings differ on %s.".formatted(Names.listed(others)), first));
            }
        });
        List<NamedText> naming = ofSbd().stream().filter(file -> new SbdText(file.text()).node().isPresent()).toList();
        if (!naming.isEmpty() && topology.cluster().sbd().isPresent()) {
            problems.add(note(Severity.INFO, ("-n %s in SBD_OPTS is not imported: a design has the same SBD settings for all nodes. "
                    + "Keep this option in each node's own SBD file.")
                    .formatted(new SbdText(naming.getFirst().text()).node().orElseThrow()),
                    naming.getFirst()));
        }
        Set<String> nodes = nodes(topology).keySet();
        List<NamedText> ofHardware = files.stream().filter(file -> new MachineText(file.text()).hasHardware()).toList();
        List<String> seen = nodes.stream().filter(node -> ofHardware.stream().anyMatch(file -> file.isOf(node))).toList();
        if (!seen.isEmpty()) {
            List<String> unseen = topology.all(ClusterNode.class).map(ClusterNode::name).filter(node -> !seen.contains(node)).toList();
            problems.add(new FileProblem(Severity.INFO, 0, 0, "Imported the hardware of %s%s.".formatted(Ranges.of(seen),
                    unseen.isEmpty() ? "" : "; no file describes the hardware of %s".formatted(Ranges.of(unseen)))));
        }
        List<NamedText> stray = ofHardware.stream().filter(file -> nodes.stream().noneMatch(file::isOf)).toList();
        if (!stray.isEmpty()) {
            problems.add(note(Severity.WARNING, ("The hardware of %s is not imported: no node has that name. "
                    + "Put hardware files in a folder named after their node.")
                    .formatted(Ranges.of(stray.stream().map(NamedText::origin).distinct().toList())), stray.getFirst()));
        }
        for (NamedText file : files) {
            if (!stray.contains(file) && nodes.stream().noneMatch(file::isOf) && file.text().lines().anyMatch(MachineText::isHostsEntry)) {
                problems.add(note(Severity.INFO, "The entries of /etc/hosts belong to no known node. They are ignored, "
                        + "except those that give a node a loopback address.", file));
            }
        }
        return problems;
    }

    private static FileProblem note(Severity severity, String sentence, NamedText file) {
        return new FileProblem(severity, 0, 0, sentence, file.name());
    }
}
