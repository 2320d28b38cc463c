package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.compose.hosts.PairWriter;
import org.quorate.compose.hosts.Role;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Reads the failover pairs of all tables, and writes them once their nodes are in the design.
final class PairRows {

    private final List<Pair> pairs = new ArrayList<>();

    record Pair(SourcedValue one, SourcedValue other, Optional<SourcedValue> label) {}

    /// @param lines those that are imported
    void read(ColumnMapping mapping, List<Line> lines, CellReader cells, SheetProblems problems) {
        int nameAt = mapping.namePosition();
        int partnerAt = mapping.targets().indexOf(Target.PARTNER);
        int pairAt = mapping.pairPosition();
        Sheet sheet = mapping.sheet();
        if (nameAt >= 0 && partnerAt >= 0 && Word.PREFERRED.occursIn(sheet.title(nameAt))) {
            problems.add(Severity.INFO, sheet.header(), nameAt,
                    "%s and %s only name the nodes of a pair. To prefer a node, add a location constraint to the service."
                            .formatted(sheet.title(nameAt), sheet.title(partnerAt)));
        }
        Map<String, List<SourcedValue>> byLabel = new LinkedHashMap<>();
        for (Line line : lines) {
            boolean hasLabel = hasValue(line, pairAt, cells);
            if (hasValue(line, partnerAt, cells)) {
                pairs.add(new Pair(new SourcedValue(line.cell(nameAt), line, nameAt, problems),
                        new SourcedValue(TableWords.withoutRemark(line.cell(partnerAt)), line, partnerAt, problems),
                        hasLabel ? Optional.of(label(line, pairAt, problems)) : Optional.empty()));
            } else if (hasLabel) {
                List<SourcedValue> members = byLabel.computeIfAbsent(CellValues.nameKey(line.cell(pairAt)), _ -> new ArrayList<>());
                if (members.stream().noneMatch(member -> CellValues.isSameName(member.text(), line.cell(nameAt)))) {
                    members.add(new SourcedValue(line.cell(nameAt), line, pairAt, problems));
                }
            }
        }
        for (List<SourcedValue> members : byLabel.values()) {
            if (members.size() == 2) {
                pairs.add(new Pair(members.getFirst(), members.getLast(), Optional.of(label(members.getFirst().line(), pairAt, problems))));
            } else {
                members.forEach(member -> member.refuse(Severity.WARNING,
                        "A pair needs exactly two imported machines with this value, but has %d.".formatted(members.size())));
            }
        }
    }

    private static SourcedValue label(Line line, int at, SheetProblems problems) {
        return new SourcedValue(line.cell(at).replaceAll("\\s+", " "), line, at, problems);
    }

    private static boolean hasValue(Line line, int at, CellReader cells) {
        return at >= 0 && cells.isReadable(line, at) && line.hasValue(at) && !Word.NO.matches(line.cell(at));
    }

    /// Without a table of machines, both names of a pair are machines.
    void addPartners(MachineList machines) {
        pairs.forEach(pair -> machines.addPartner(pair.other()));
    }

    /// Only nodes form pairs, so a member without a stated role becomes a node like its partner.
    void implyRoles(MachineList machines) {
        for (Pair pair : pairs) {
            if (machines.areTwo(pair.one().text(), pair.other().text())) {
                implyRole(pair.one(), pair.other(), machines);
                implyRole(pair.other(), pair.one(), machines);
            }
        }
    }

    private static void implyRole(SourcedValue member, SourcedValue partner, MachineList machines) {
        Role role = switch (machines.statedRole(partner.text()).orElse(Role.CLUSTER_NODE)) {
            case CLUSTER_NODE -> Role.CLUSTER_NODE;
            case REMOTE_NODE, GUEST_NODE -> Role.REMOTE_NODE;
            case OPAQUE_VM, QUORUM_DEVICE, NONE -> Role.NONE;
        };
        if (role != Role.NONE && machines.statedRole(member.text()).isEmpty()) {
            machines.giveRole(member, role);
            member.problems().row(Severity.INFO, member.line(),
                    "Members of this failover pair that have no role become %ss.".formatted(role.title().toLowerCase(Locale.ROOT)));
        }
    }

    Design write(Design design) {
        if (pairs.isEmpty()) {
            return design;
        }
        Facts facts = Facts.of(design.topology());
        MachineIndex index = new MachineIndex(design, facts);
        PairWriter writer = new PairWriter(design, facts);
        Map<String, String> partners = new HashMap<>();
        Map<String, String> labels = new HashMap<>();
        for (Pair pair : pairs) {
            SourcedValue cell = pair.other();
            String node = node(pair.one(), index).orElse(null);
            String partner = node(cell, index).orElse(null);
            if (index.find(cell.text(), MachineKind.HOST).size() != 1) {
                cell.refuse(Severity.WARNING, "The cell does not name one imported host or VM. Check the spelling.");
            } else if (node == null || partner == null) {
                cell.refuse(Severity.WARNING, "Only nodes can be failover partners. Give both a role in the cluster.");
            } else if (node.equals(partner)) {
                cell.refuse(Severity.ERROR, "A node cannot be its own partner. Enter another node.");
            } else if (!partners.getOrDefault(node, partner).equals(partner) || !partners.getOrDefault(partner, node).equals(node)) {
                cell.refuse(Severity.ERROR, "An earlier row gives one of the two nodes another partner. Correct one of the rows.");
            } else {
                if (partners.put(node, partner) == null) {
                    partners.put(partner, node);
                    writer.pair(node, partner);
                }
                pair.label().ifPresent(label -> name(node, partner, label, labels, writer));
            }
        }
        return writer.design();
    }

    /// @param labels those of earlier rows, by node
    private static void name(String node, String partner, SourcedValue label, Map<String, String> labels, PairWriter writer) {
        String earlier = labels.get(node);
        if (earlier != null) {
            if (!CellValues.isSameName(earlier, label.text())) {
                label.refuse(Severity.WARNING, "An earlier row gives this pair another name. Correct one of the rows.");
            }
        } else if (writer.name(node, partner, label.text())) {
            labels.put(node, label.text());
            labels.put(partner, label.text());
        } else {
            label.refuse(Severity.WARNING, "Another pair has this name. Give each pair its own name.");
        }
    }

    private static Optional<String> node(SourcedValue name, MachineIndex index) {
        return index.find(name.text(), MachineKind.HOST).stream().findFirst().flatMap(match -> match.table().nodeName(match.row()));
    }
}
