package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.designfile.yaml.Piece.Group;
import org.quorate.designfile.yaml.Piece.Member;
import org.quorate.designfile.yaml.TextMap.Remark;
import org.quorate.designfile.yaml.YamlPrinter.Fragment;

/// Changes members that have lines of their own.
record BlockEdits(String text, TextMap map, String lineBreak, Edits edits) {

    boolean replace(Member member, Fragment fragment) {
        int line = map.line(member.start());
        int end = map.endOf(map.line(member.end()));
        String lost = remarksLost(member.start(), end, fragment, " ".repeat(indentOf(line)));
        edits.insert(map.startOf(line), lost);
        edits.replace(member.start(), end, broken(fragment.text()));
        return true;
    }

    private int indentOf(int line) {
        int at = map.startOf(line);
        while (text.charAt(at) == ' ') {
            at++;
        }
        return map.column(at);
    }

    String broken(String lines) {
        return lineBreak.equals("\n") ? lines : lines.replace("\n", lineBreak);
    }

    /// The comments of a part that what replaces it does not have, as lines.
    String remarksLost(int from, int to, Fragment fragment, String indent) {
        List<String> written = new ArrayList<>(fragment.comments());
        return map.remarks(from, to).stream()
                .map(Remark::text)
                .filter(remark -> !written.remove(remark))
                .map(remark -> indent + "#" + remark + lineBreak)
                .collect(Collectors.joining());
    }

    /// @param isFilled whether something else comes in its place
    void remove(Member member, boolean isFilled) {
        int first = map.firstLine(member);
        int behind = map.lastLine(member) + 1;
        boolean leavesGap = !isFilled && first > 0 && map.isBlank(first - 1) && (map.isBehindLast(behind) || map.isBlank(behind));
        edits.remove(map.startOf(leavesGap ? first - 1 : first), map.startOf(behind));
    }

    /// @param after the member before it; -1: there is none
    boolean insert(Group group, int after, Set<Integer> gone, String lines) {
        boolean isFirst = after < 0 && map.beginsLine(group.members().getFirst().start());
        if (isFirst) {
            edits.insert(map.startOf(map.firstLine(group.members().getFirst())), lines + lineBreak);
            return true;
        }
        if (after < 0 && gone.contains(0)) {
            return false;
        }
        edits.insert(gone.contains(after + 1) ? map.startOf(map.firstLine(group.members().get(after + 1)))
                : map.startOf(map.lastLine(group.members().get(Math.max(after, 0))) + 1), lines + lineBreak);
        return true;
    }

    /// Whether empty lines separate the parts of the file.
    boolean hasGaps(Group parts) {
        return parts.members().size() == 1 || parts.members().stream().skip(1).anyMatch(part -> map.isBlank(map.firstLine(part) - 1));
    }
}
