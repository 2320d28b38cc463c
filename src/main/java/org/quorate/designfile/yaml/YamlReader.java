package org.quorate.designfile.yaml;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/// Reads one YAML document into a tree. Size, depth and number of nodes are bounded, aliases are refused, so that a
/// hostile file costs no more than its size.
public final class YamlReader {

    private static final int MAX_CHARACTERS = 32 * 1024 * 1024;
    static final int MAX_DEPTH = 640;
    public static final int MAX_NODES = 2_000_000;
    private static final CharMatcher BLANKS = CharMatcher.anyOf(" \n\u00A0");

    private final String text;
    private final Problems problems;
    private final ParserImpl parser;
    private final List<CommentScan.Span> scalars = new ArrayList<>();
    private int nodes;
    private boolean unusable;

    /// A document and its comments.
    public record Document(Node root, List<Comment> comments) {
    }

    /// so many mistakes in the syntax are looked for, and only in texts of such a size
    private static final int MOST_MENDED = 12;
    private static final int LONGEST_MENDED = 200_000;

    private YamlReader(String text, Problems problems) {
        this.text = text;
        this.problems = problems;
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_CHARACTERS);
        this.parser = new ParserImpl(new StreamReader(text), options);
    }

    /// @return empty when the text cannot be used; the problems say why. Keys that stand twice are a problem, too, but
    ///     leave a document, with the first of them.
    public static Optional<Document> read(String text, Problems problems) {
        if (text.length() > MAX_CHARACTERS) {
            problems.error(Place.NONE, "The file exceeds the limit of %d million characters.".formatted(MAX_CHARACTERS / 1_000_000));
            return Optional.empty();
        }
        try {
            return new YamlReader(text, problems).document();
        } catch (MarkedYAMLException wrong) {
            Slip slip = Slip.noBreakSpaceBefore(place(wrong.getProblemMark()), text.lines().toList())
                    .orElseGet(() -> new Slip(place(SyntaxTrouble.mark(wrong)), SyntaxTrouble.sentence(wrong)));
            problems.error(slip.place(), slip.message());
        } catch (ReaderException wrong) {
            problems.error(CommentScan.place(text, wrong.getPosition()),
                    "The character U+%04X is not allowed in YAML. Write it as \\u%04X in double quotes.".formatted(wrong.getCodePoint(), wrong.getCodePoint()));
        } catch (YAMLException wrong) {
            problems.error(Place.NONE, "The YAML is not valid: " + wrong.getMessage() + ".");
        } catch (Refused refused) {
            problems.error(refused.place, refused.getMessage());
        }
        return Optional.empty();
    }

    /// What can be read of a text that is no YAML, if everything wrong with its syntax is mended. The problems say what that is.
    ///
    /// @param leftOut gets the lines that cannot be read at all
    public static Optional<Node> readMended(String text, Problems problems, Consumer<String> leftOut) {
        Mending mending = Mending.of(text);
        int last = 0;
        for (int i = 0; i < MOST_MENDED && text.length() <= LONGEST_MENDED; i++) {
            try {
                Optional<Document> document = new YamlReader(mending.text(), problems).document();
                leftOut.accept(mending.leftOut());
                return document.map(Document::root).map(mending::original);
            } catch (MarkedYAMLException wrong) {
                Place place = place(wrong.getProblemMark());
                int open = mending.openQuote(place.line());
                if (open > 0 && open < place.line()) {
                    problems.error(new Place(open, mending.lines().get(open - 1).lastIndexOf('"') + 1), "This quote is not closed on the same line. Add the closing quote.");
                    mending = mending.quoted(open);
                    continue;
                }
                Optional<Slip> space = Slip.noBreakSpaceBefore(place, mending.lines());
                if (space.isPresent()) {
                    problems.error(space.get().place(), space.get().message());
                    mending = mending.withNormalSpaces(space.get().place().line());
                    continue;
                }
                List<Slip> joined = mending.joinedLines(place.line());
                if (!joined.isEmpty() && readTo(mending.withColons(joined).text()) > place.line()) {
                    joined.forEach(slip -> problems.error(slip.place(), slip.message()));
                    mending = mending.withColons(joined);
                    continue;
                }
                if (last == 0 || place.line() > last + 1) {
                    problems.error(place(SyntaxTrouble.mark(wrong)), SyntaxTrouble.sentence(wrong));
                }
                last = place.line();
                mending = mending.at(List.of(place.line(), place.line() - 1, place(wrong.getContextMark()).line()), YamlReader::readTo);
            } catch (YAMLException | Refused notThisWay) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static int readTo(String text) {
        try {
            new YamlReader(text, new Problems()).document();
            return Integer.MAX_VALUE;
        } catch (MarkedYAMLException wrong) {
            // what is not closed is known to be wrong where it ends, and is wrong where it begins
            boolean isOpen = Objects.requireNonNullElse(wrong.getContext(), "").matches(".*(quoted|flow).*");
            return place(isOpen && wrong.getContextMark() != null ? wrong.getContextMark() : wrong.getProblemMark()).line();
        } catch (YAMLException | Refused wrong) {
            return 0;
        }
    }

    private Optional<Document> document() {
        parser.getEvent();
        if (parser.checkEvent(Event.ID.StreamEnd)) {
            throw new Refused(Place.NONE, "The file is empty.");
        }
        parser.getEvent();
        Node root = node(0);
        parser.getEvent();
        if (!parser.checkEvent(Event.ID.StreamEnd)) {
            throw new Refused(place(parser.peekEvent().getStartMark()), "A second YAML document starts here. A design file must have only one.");
        }
        return unusable ? Optional.empty() : Optional.of(new Document(root, CommentScan.of(text, scalars)));
    }

    private Node node(int depth) {
        Event event = parser.getEvent();
        Place place = place(event.getStartMark());
        if (depth > MAX_DEPTH) {
            throw new Refused(place, "Lists and mappings are nested deeper than the limit of %d levels.".formatted(MAX_DEPTH));
        }
        if (++nodes > MAX_NODES) {
            throw new Refused(place, "The file exceeds the limit of %d million values.".formatted(MAX_NODES / 1_000_000));
        }
        refuseAnchorsAndTags((NodeEvent) event, place);
        return switch (event) {
            case ScalarEvent scalar -> scalar(scalar, place);
            case CollectionStartEvent start when start.getEventId() == Event.ID.SequenceStart -> sequence(start, place, depth);
            case CollectionStartEvent start -> mapping(start, place, depth);
            default -> Scalar.text("");
        };
    }

    private void refuseAnchorsAndTags(NodeEvent event, Place place) {
        if (event instanceof AliasEvent) {
            unusable(place, "YAML aliases are not supported. Replace *%s with its value.".formatted(event.getAnchor()));
        } else if (event.getAnchor() != null) {
            unusable(place, "YAML anchors are not supported. Remove &%s.".formatted(event.getAnchor()));
        }
        @Nullable String tag = switch (event) {
            case ScalarEvent scalar -> scalar.getTag();
            case CollectionStartEvent start -> start.getTag();
            default -> null;
        };
        if (tag != null) {
            unusable(place, "YAML tags are not supported. Remove %s.".formatted(tag));
        }
    }

    private void unusable(Place place, String message) {
        unusable = true;
        problems.error(place, message);
    }

    /// Text from a web page can end with an invisible no-break space. Quorate quotes a value that really has one.
    private Scalar scalar(ScalarEvent event, Place place) {
        scalars.add(CommentScan.Span.of(event));
        String value = event.getValue();
        if (event.isPlain()) {
            Slip.noBreakSpace(value, place).ifPresent(slip -> problems.suspect(slip, place));
            value = BLANKS.trimTrailingFrom(value);
        }
        return new Scalar(place, value, event.isPlain());
    }

    private Sequence sequence(CollectionStartEvent start, Place place, int depth) {
        List<Node> items = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            items.add(node(depth + 1));
        }
        parser.getEvent();
        return new Sequence(place, items, style(start));
    }

    private Mapping mapping(CollectionStartEvent start, Place place, int depth) {
        Map<String, Place> seen = new HashMap<>();
        List<Entry> entries = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            Mark keyStart = parser.peekEvent().getStartMark();
            Node key = node(depth + 1);
            Mark valueStart = parser.peekEvent().getStartMark();
            Node value = node(depth + 1);
            if (!(key instanceof Scalar scalar)) {
                unusable(key.place(), "A key must be text, not a list or mapping.");
                continue;
            }
            if (start.isFlow() && value instanceof Scalar empty && empty.isNothing() && SyntaxTrouble.lacksColon(valueStart)) {
                Slip.noBreakSpace(scalar.text(), key.place())
                        .or(() -> Slip.withoutColon(scalar, entries.isEmpty(), SyntaxTrouble.isAfterComma(keyStart)))
                        .ifPresent(slip -> problems.suspect(slip, key.place(), value.place(), place));
            }
            @Nullable Place first = seen.putIfAbsent(scalar.text(), scalar.place());
            if (first == null) {
                entries.add(new Entry(scalar, value));
            } else {
                problems.error(scalar.place(), "%s appears twice. The first occurrence is on line %d.".formatted(scalar.text(), first.line()));
            }
        }
        parser.getEvent();
        return new Mapping(place, entries, style(start), Optional.empty());
    }

    private static Style style(CollectionStartEvent start) {
        return start.isFlow() ? Style.FLOW : Style.BLOCK;
    }

    private static Place place(@Nullable Mark mark) {
        return mark == null ? Place.NONE : new Place(mark.getLine() + 1, mark.getColumn() + 1);
    }

    private static final class Refused extends RuntimeException {

        private static final long serialVersionUID = 1;
        private final transient Place place;

        Refused(Place place, String message) {
            super(message, null, false, false);
            this.place = place;
        }
    }
}
