package org.quorate.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.compose.hosts.CellValues;
import org.quorate.compose.hosts.MachineKind;
import org.quorate.compose.hosts.PairWriter;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.spreadsheet.Sheet.Line;
import org.quorate.spreadsheet.TableWords.Word;

/// Reads the failover pairs of all tables, once their nodes are in the design.
final class PairRows {

    private final MachineIndex index;
    private final PairWriter writer;
    private final Map<String, String> partners = new HashMap<>();

    PairRows(Design design) {
        Facts facts = Facts.of(design.topology());
        index = new MachineIndex(design, facts);
        writer = new PairWriter(design, facts);
    }

    /// @param lines those that are imported
    void read(ColumnMapping mapping, List<Line> lines, CellReader cells, SheetProblems problems) {
        int nameAt = mapping.namePosition();
        int partnerAt = mapping.targets().indexOf(Target.PARTNER);
        int pairAt = mapping.targets().indexOf(Target.PAIR);
        Map<String, List<SourcedValue>> byLabel = new LinkedHashMap<>();
        for (Line line : lines) {
            if (hasValue(line, partnerAt, cells)) {
                pair(line.cell(nameAt), new SourcedValue(TableWords.withoutRemark(line.cell(partnerAt)), line, partnerAt, problems));
            } else if (hasValue(line, pairAt, cells)) {
                List<SourcedValue> members = byLabel.computeIfAbsent(CellValues.nameKey(line.cell(pairAt)), _ -> new ArrayList<>());
                if (members.stream().noneMatch(member -> CellValues.isSameName(member.text(), line.cell(nameAt)))) {
                    members.add(new SourcedValue(line.cell(nameAt), line, pairAt, problems));
                }
            }
        }
        for (List<SourcedValue> members : byLabel.values()) {
            if (members.size() == 2) {
                pair(members.getFirst().text(), members.getLast());
            } else {
                members.forEach(member -> member.refuse(Severity.WARNING,
                        "A pair needs exactly two imported machines with this value, but has %d.".formatted(members.size())));
            }
        }
    }

    private static boolean hasValue(Line line, int at, CellReader cells) {
        return at >= 0 && cells.isReadable(line, at) && line.hasValue(at) && !Word.NO.matches(line.cell(at));
    }

    private void pair(String name, SourcedValue cell) {
        if (index.find(cell.text(), MachineKind.HOST).size() != 1) {
            cell.refuse(Severity.WARNING, "The cell does not name one imported host or VM. Check the spelling.");
            return;
        }
        String node = node(name).orElse(null);
        String partner = node(cell.text()).orElse(null);
        if (node == null || partner == null) {
            cell.refuse(Severity.WARNING, "Only nodes can be failover partners. Give both a role in the cluster.");
        } else if (node.equals(partner)) {
            cell.refuse(Severity.ERROR, "A node cannot be its own partner. Enter another node.");
        } else if (!partners.getOrDefault(node, partner).equals(partner) || !partners.getOrDefault(partner, node).equals(node)) {
            cell.refuse(Severity.ERROR, "An earlier row gives one of the two nodes another partner. Correct one of the rows.");
        } else if (partners.put(node, partner) == null) {
            partners.put(partner, node);
            writer.pair(node, partner);
        }
    }

    private Optional<String> node(String name) {
        return index.find(name, MachineKind.HOST).stream().findFirst().flatMap(match -> match.table().nodeName(match.row()));
    }

    Design design() {
        return writer.design();
    }
}
