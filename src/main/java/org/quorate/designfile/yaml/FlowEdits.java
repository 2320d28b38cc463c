package org.quorate.designfile.yaml;

import java.util.List;
import java.util.Set;
import org.quorate.designfile.yaml.Piece.Group;
import org.quorate.designfile.yaml.Piece.Member;
import org.quorate.designfile.yaml.TextMap.Remark;

/// Changes the members of what stands in braces or brackets. What cannot be done without the loss of a comment is refused.
record FlowEdits(String text, TextMap map, String lineBreak, Edits edits) {

    boolean replace(Member member, Node next) {
        Piece value = member.value();
        if (value.start() == value.end() || !map.remarks(value.start(), value.end()).isEmpty()) {
            return false;
        }
        edits.replace(text, value, YamlPrinter.flow(next));
        return true;
    }

    boolean remove(Group group, Set<Integer> gone) {
        List<Member> members = group.members();
        int last = members.size() - 1;
        while (gone.contains(last)) {
            last--;
        }
        if (last < members.size() - 1 && !removeEnd(group, last)) {
            return false;
        }
        for (int i = 0; i < last; i++) {
            if (gone.contains(i) && !removeUpToNext(members, i)) {
                return false;
            }
        }
        return true;
    }

    private boolean removeUpToNext(List<Member> members, int index) {
        Member member = members.get(index);
        Member next = members.get(index + 1);
        if (map.beginsLine(member.start()) && map.beginsLine(next.start())) {
            edits.remove(map.startOf(map.firstLine(member)), map.startOf(map.line(member.end()) + 1));
            return true;
        }
        if (!map.beginsLine(next.start()) || map.remarks(member.end(), next.start()).isEmpty()) {
            return removeWithoutRemarks(members, member.start(), next.start());
        }
        if (index > 0 && map.line(members.get(index - 1).end()) == map.line(member.start())) {
            // the comment is also that of the one before
            return removeWithoutRemarks(members, members.get(index - 1).end(), member.end());
        }
        int end = map.endOf(map.line(member.end()));
        edits.remove(member.start(), map.remarks(end, next.start()).isEmpty() ? next.start() : end);
        return true;
    }

    /// Removes what stands behind a member. One on a line of its own takes its comments along, and leaves the bracket.
    private boolean removeEnd(Group group, int last) {
        Member kept = group.members().get(last);
        int end = group.members().getLast().end();
        int behind = map.endOf(map.line(end));
        int comma = text.indexOf(',', kept.end());
        boolean isInLines = map.beginsLine(group.members().get(last + 1).start()) && map.remarks(kept.end(), comma).isEmpty();
        if (!isInLines) {
            return removeWithoutRemarks(group.members(), kept.end(), end);
        }
        if (map.line(group.end()) > map.line(end)) {
            edits.remove(comma, comma + 1);
        } else if (text.substring(group.end(), map.remarks(group.end(), behind).stream().findFirst().map(Remark::at).orElse(behind))
                .isBlank()) {
            edits.replace(comma, comma + 1, text.substring(end, group.end()).strip());
        } else if (!map.remarks(comma, group.members().get(last + 1).start()).isEmpty()) {
            // more follows the bracket, so it stays in its line, below the comment
            edits.remove(comma, comma + 1);
            edits.remove(group.members().get(last + 1).start(), end);
            return true;
        } else {
            return removeWithoutRemarks(group.members(), kept.end(), end);
        }
        edits.remove(map.endOf(map.line(kept.end())), behind);
        return true;
    }

    /// Whether no comment goes but those within the members that go.
    private boolean removeWithoutRemarks(List<Member> members, int start, int end) {
        edits.remove(start, end);
        return map.remarks(start, end).stream().allMatch(remark -> members.stream().anyMatch(member -> isInside(remark, member)));
    }

    private static boolean isInside(Remark remark, Member member) {
        return member.start() < remark.at() && remark.at() < member.end();
    }

    /// Whether the removal of a member has taken comments that would be missing at its new position.
    /// A comment inside a neighbour on the same line belongs to that neighbour.
    ///
    /// @param isCopied whether its text is inserted unchanged, with the comments inside it
    boolean losesRemarks(Group group, Member member, boolean isCopied) {
        return map.remarks(map.startOf(map.firstLine(member)), map.endOf(map.line(member.end()))).stream()
                .filter(remark -> isInside(remark, member) ? !isCopied
                        : group.members().stream().noneMatch(neighbour -> isInside(remark, neighbour)))
                .anyMatch(remark -> edits.removes(remark.at()));
    }

    /// @param mayBreak whether it gets a line of its own where the line is full
    boolean insert(Group group, int after, Set<Integer> gone, String what, boolean mayBreak) {
        List<Member> members = group.members();
        Member neighbour = members.get(Math.max(after, 0));
        boolean hasLines = map.line(members.getFirst().start()) < map.line(members.getLast().start());
        if (!hasLines) {
            boolean isBroken = mayBreak && map.column(group.end()) + what.length() + 2 > YamlPrinter.WIDTH;
            String comma = isBroken ? "," + lineBreak + " ".repeat(map.column(members.getFirst().start())) : ", ";
            edits.insert(after < 0 ? neighbour.start() : neighbour.end(), after < 0 ? what + comma : comma + what);
            return true;
        }
        Member lined = members.stream().filter(member -> map.beginsLine(member.start())).findFirst().orElse(neighbour);
        String indent = lineBreak + " ".repeat(map.column(lined.start()));
        if (gone.contains(after + 1)) {
            // the lines behind it go
            edits.insert(after < 0 ? group.start() + 1 : neighbour.end(), after < 0 ? indent + what + "," : ", " + what);
        } else if (after < 0) {
            edits.insert(neighbour.start(), what + "," + indent);
        } else if (after == members.size() - 1) {
            return insertLast(group, neighbour, indent + what);
        } else if (map.beginsLine(members.get(after + 1).start())) {
            edits.insert(map.startOf(map.firstLine(members.get(after + 1))), indent.substring(lineBreak.length()) + what + "," + lineBreak);
        } else {
            edits.insert(neighbour.end(), ", " + what);
        }
        return true;
    }

    /// Behind the last member there may be a comma and a comment.
    private boolean insertLast(Group group, Member last, String line) {
        int end = map.endOf(map.line(last.end()));
        if (map.line(group.end()) == map.line(last.end())) {
            edits.insert(last.end(), "," + line);
            return map.remarks(last.end(), group.end()).isEmpty();
        }
        if (text.substring(last.end(), end).stripLeading().startsWith(",")) {
            edits.insert(end, line + ",");
        } else if (edits.hasInserted(last.end(), ",")) {
            edits.insert(end, "," + line);
        } else {
            edits.insert(last.end(), ",");
            edits.insert(end, line);
        }
        return true;
    }
}
