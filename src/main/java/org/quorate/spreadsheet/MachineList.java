package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineEdit;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.compose.hosts.Role;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.spreadsheet.RowKinds.Decision;
import org.quorate.spreadsheet.RowKinds.Evidence;

/// Collects the machines of all tables by name, and writes them to a design.
final class MachineList {

    private static final MachineColumn RUNS_ON = MachineColumn.of(MachineField.RUNS_ON);

    private final Design design;
    private final Facts facts;
    private final MachineIndex index;
    private final List<ListedMachine> machines = new ArrayList<>();
    private final Map<ElementId, ListedMachine> existing = new HashMap<>();
    private final RowMatcher newNames = new RowMatcher();
    private final RowMatcher excluded = new RowMatcher();
    private final Set<ListedMachine> withoutRow = new HashSet<>();
    private final Set<String> hostsOfVms = new HashSet<>();

    MachineList(Design design, Facts facts) {
        this.design = design;
        this.facts = facts;
        index = new MachineIndex(design, facts);
    }

    boolean isInDesign(String name) {
        return !index.find(name, MachineKind.HOST).isEmpty();
    }

    boolean contains(String name) {
        return isInDesign(name) || !newNames.rows(name).isEmpty();
    }

    void exclude(String name) {
        excluded.add(name, 0);
    }

    /// Adds a machine that is named only as the partner of another.
    void addPartner(SourcedValue name) {
        if (contains(name.text()) || !excluded.rows(name.text()).isEmpty() || !Addresses.isHost(name.text())
                || !CellReader.namesHost(name.text())) {
            return;
        }
        provideNew(name, new Decision(MachineKind.HOST, Evidence.NONE));
        if (design.topology().all(Host.class).findAny().isPresent()) {
            name.problems().note(Severity.INFO, name.line(), name.at(), "is not in the design yet, and is added as a host.");
        }
    }

    /// Whether each name matches one machine, and not the same one.
    boolean areTwo(String one, String other) {
        List<String> first = names(one);
        List<String> second = names(other);
        return first.size() == 1 && second.size() == 1 && !first.equals(second);
    }

    /// The role in the design, or else in the file; empty if neither states one.
    Optional<Role> statedRole(String name) {
        return roleInDesign(name, MachineKind.HOST).or(() -> listed(name).flatMap(ListedMachine::statedRole));
    }

    void giveRole(SourcedValue name, Role role) {
        listed(name.text()).or(() -> provide(name, new Decision(MachineKind.HOST, Evidence.NONE)))
                .ifPresent(machine -> machine.put(MachineColumn.of(MachineField.ROLE), name.withText(role.title())));
    }

    private Optional<Role> roleInDesign(String name, MachineKind kind) {
        return index.find(name, kind).stream().map(match -> match.table().role(match.row())).filter(role -> role != Role.NONE).findFirst();
    }

    private Optional<ListedMachine> listed(String name) {
        return Stream.concat(index.find(name, MachineKind.HOST).stream().flatMap(match -> Stream.ofNullable(existing.get(match.id()))),
                newNames.rows(name).stream().map(machines::get)).findFirst();
    }

    /// The machine that a row describes; empty, with an error, if that is not clear.
    Optional<ListedMachine> provide(SourcedValue name, Decision decision) {
        List<MachineIndex.Match> matches = index.find(name.text(), decision.kind());
        if (matches.size() > 1) {
            name.refuse(Severity.ERROR, "The name matches %d %ss of the design. Use the full name, or rename one of them."
                    .formatted(matches.size(), matches.getFirst().kind().noun()));
            return Optional.empty();
        }
        ListedMachine machine = matches.isEmpty() ? provideNew(name, decision) : provideExisting(name, matches.getFirst());
        if (machine.contradicts(decision)) {
            name.refuse(Severity.ERROR, "This row describes a %s, but a %s already has its name. Rename or convert one of them."
                    .formatted(decision.kind().noun(), machine.kind().noun()));
            return Optional.empty();
        }
        return Optional.of(machine);
    }

    /// Only another table can spell the name of a new machine with or without its domain.
    private ListedMachine provideNew(SourcedValue name, Decision decision) {
        List<ListedMachine> same = newNames.rows(name.text()).stream().map(machines::get)
                .filter(other -> !other.name().problems().equals(name.problems())
                        || CellValues.isSameName(other.name().text(), name.text()))
                .toList();
        if (same.size() == 1) {
            return same.getFirst();
        }
        newNames.add(name.text(), machines.size());
        machines.add(new ListedMachine(name, Optional.empty(), decision));
        return machines.getLast();
    }

    /// A node without a machine is listed among the hosts, but can still become a VM.
    private ListedMachine provideExisting(SourcedValue name, MachineIndex.Match match) {
        return existing.computeIfAbsent(match.id(), id -> {
            boolean isKnown = match.kind() == MachineKind.VM || design.topology().find(id, Host.class).isPresent();
            machines.add(new ListedMachine(name.withText(match.name()), Optional.of(id),
                    new Decision(match.kind(), isKnown ? Evidence.STATED : Evidence.NONE)));
            return machines.getLast();
        });
    }

    /// Hosts precede their VMs. The quorum device follows the VMs, because its algorithm depends on the number of cluster nodes.
    Design write() {
        List<ListedMachine> vms = ofKind(MachineKind.VM);
        for (ListedMachine vm : vms) {
            if (isManaged(vm)) {
                vm.remove(RUNS_ON).ifPresent(host -> vm.put(RUNS_ON, spelled(host)));
            } else {
                vm.remove(RUNS_ON).flatMap(this::host).ifPresent(host -> place(vm, host));
            }
        }
        boolean hasVirtualNodes = vms.stream().anyMatch(vm -> vm.role().equals(Optional.of(Role.CLUSTER_NODE)));
        Predicate<ListedMachine> isLast = host -> hasVirtualNodes && host.role().equals(Optional.of(Role.QUORUM_DEVICE))
                && !hostsOfVms.contains(host.name().text());
        Design withHosts = write(design, MachineKind.HOST, ofKind(MachineKind.HOST).stream().filter(isLast.negate()).toList());
        return write(write(withHosts, MachineKind.VM, vms), MachineKind.HOST, ofKind(MachineKind.HOST).stream().filter(isLast).toList());
    }

    private Design write(Design present, MachineKind kind, List<ListedMachine> listed) {
        if (listed.isEmpty()) {
            return present;
        }
        MachineEdit edit = MachineEdit.of(present, present.equals(design) ? facts : Facts.of(present.topology()), kind,
                listed.stream().map(ListedMachine::row).toList(), MachineEdit.Source.FILE);
        edit.refused().forEach(refused -> listed.get(refused.row()).report(refused));
        edit.warnings().forEach(warning -> listed.get(warning.row()).name().warn(warning.message()));
        return edit.design();
    }

    /// A role in the design takes precedence, because an import keeps it.
    private boolean isManaged(ListedMachine vm) {
        return roleInDesign(vm.name().text(), MachineKind.VM).or(vm::role).filter(Role::isManaged).isPresent();
    }

    private List<ListedMachine> ofKind(MachineKind kind) {
        return machines.stream().filter(machine -> machine.kind() == kind).toList();
    }

    private void place(ListedMachine vm, SourcedValue hostName) {
        vm.put(RUNS_ON, hostName);
        listed(hostName.text()).ifPresent(host -> vm.passHardware(host, !withoutRow.contains(host)));
    }

    /// Spells the host of a VM as its own row does. A host that has no row is added.
    private Optional<SourcedValue> host(SourcedValue cell) {
        List<String> names = names(cell.text());
        hostsOfVms.addAll(names);
        if (names.isEmpty() && !excluded.rows(cell.text()).isEmpty()) {
            cell.refuse(Severity.WARNING, "The row of this host is not imported.");
            return Optional.empty();
        }
        if (names.isEmpty() && !Addresses.isHost(cell.text())) {
            cell.refuse(Severity.ERROR, "Enter the name of one host, or leave the cell empty.");
            return Optional.empty();
        }
        if (names.isEmpty()) {
            withoutRow.add(provideNew(cell, new Decision(MachineKind.HOST, Evidence.STATED)));
            cell.problems().add(Severity.WARNING, cell.line(), cell.at(),
                    "The host of this VM has no row of its own, and is added. Check the spelling.");
        }
        return Optional.of(spelled(cell));
    }

    private SourcedValue spelled(SourcedValue cell) {
        List<String> names = names(cell.text());
        return names.size() == 1 ? cell.withText(names.getFirst()) : cell;
    }

    private List<String> names(String name) {
        return Stream.concat(index.find(name, MachineKind.HOST).stream().map(MachineIndex.Match::name),
                newNames.rows(name).stream().map(at -> machines.get(at).name().text())).toList();
    }
}
