package org.quorate.designfile.yaml;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.ScalarNode;

/// Finds comments: between the scalars of a document, every `#` begins one.
final class CommentScan {

    /// A scalar's extent, in code points.
    record Span(int start, int end, boolean hasHeader) {

        static Span of(ScalarEvent event) {
            boolean block = event.getScalarStyle() == ScalarStyle.LITERAL || event.getScalarStyle() == ScalarStyle.FOLDED;
            return new Span(event.getStartMark().getIndex(), event.getEndMark().getIndex(), block);
        }

        static Span of(ScalarNode node) {
            boolean block = node.getScalarStyle() == ScalarStyle.LITERAL || node.getScalarStyle() == ScalarStyle.FOLDED;
            return new Span(node.getStartMark().getIndex(), node.getEndMark().getIndex(), block);
        }
    }

    private final int[] points;
    private int at;
    private int line = 1;
    private int lineStart;
    private boolean onlyBlanks = true;
    private final Deque<Place> brackets = new ArrayDeque<>();
    /// how many comments there were when something else than a comment came last
    private int settled;

    private CommentScan(String text) {
        points = text.codePoints().toArray();
    }

    static Place place(String text, int index) {
        CommentScan scan = new CommentScan(text);
        scan.skipTo(index);
        return scan.place();
    }

    static List<Comment> of(String text, List<Span> scalars) {
        int last = text.lastIndexOf('#');
        return last < 0 ? List.of() : new CommentScan(text).comments(scalars, last);
    }

    /// @param last no comment begins behind it
    private List<Comment> comments(List<Span> scalars, int last) {
        List<Comment> comments = new ArrayList<>();
        for (Span scalar : scalars) {
            if (at > last) {
                return comments;
            }
            scanTo(scalar.start(), comments);
            if (scalar.hasHeader()) {
                scanTo(endOfLine(), comments);
            }
            skipTo(scalar.end());
            settled = comments.size();
        }
        scanTo(points.length, comments);
        return comments;
    }

    private void scanTo(int end, List<Comment> comments) {
        while (at < end) {
            if (points[at] == '#') {
                int stop = endOfLine();
                comments.add(new Comment(place(), new String(points, at + 1, stop - at - 1).stripTrailing(), onlyBlanks));
                skipTo(stop);
            } else {
                bracket(points[at], comments);
                forward();
            }
        }
    }

    private void bracket(int point, List<Comment> comments) {
        if (point == '[' || point == '{') {
            brackets.push(place());
        } else if ((point == ']' || point == '}') && !brackets.isEmpty()) {
            Optional<Place> open = Optional.of(brackets.pop());
            comments.subList(settled, comments.size())
                    .replaceAll(comment -> new Comment(comment.place(), comment.text(), comment.ownLine(), open));
        }
        if (!Character.isWhitespace(point)) {
            settled = comments.size();
        }
    }

    private void skipTo(int end) {
        while (at < end && at < points.length) {
            forward();
        }
    }

    private void forward() {
        int point = points[at++];
        if (isBreak(point) || point == '\r' && (at == points.length || points[at] != '\n')) {
            line++;
            lineStart = at;
            onlyBlanks = true;
        } else if (point != ' ' && point != '\t' && point != '\r') {
            onlyBlanks = false;
        }
    }

    private int endOfLine() {
        int end = at;
        while (end < points.length && !isBreak(points[end]) && points[end] != '\r') {
            end++;
        }
        return end;
    }

    private Place place() {
        return new Place(line, at - lineStart + 1);
    }

    /// What YAML 1.1 takes for the end of a line
    static boolean isBreak(int point) {
        return point == '\n' || point == 0x85 || point == 0x2028 || point == 0x2029;
    }
}
