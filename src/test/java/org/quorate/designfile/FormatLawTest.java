package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.quorate.ProofSize;
import org.quorate.designfile.yaml.Comment;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.UnusableFileException;
import org.quorate.template.Templates;

/// However a design was written, a comment at the end of a line stays with its element in the program's own form.
class FormatLawTest {

    private static final List<String> NAMES = List.of("name", "primitive", "group", "clone", "bundle", "template", "location", "colocation",
            "order", "level", "node");
    private static final List<String> TEXTS =
            Templates.all().stream().map(template -> DesignText.print(template.create(Map.of()), Comments.NONE)).toList();

    @Property(tries = 60, seed = "13", shrinking = ShrinkingMode.OFF)
    void commentsStayWithTheirElements(@ForAll long seed) throws UnusableFileException {
        check(TextChoice.evenly(TEXTS, seed), seed);
    }

    @Property(tries = 20_000, seed = "14", shrinking = ShrinkingMode.OFF)
    @Tag("full")
    void soTheyDoInTwentyThousand(@ForAll long seed) throws UnusableFileException {
        if (ProofSize.CURRENT.includes(seed)) {
            check(TextChoice.rarelyTheLargest(TEXTS, seed), seed);
        }
    }

    private static void check(String original, long seed) throws UnusableFileException {
        String text = Handwriting.of((Mapping) root(original), seed);
        DesignText.Parsed parsed = DesignText.parse("hand.yaml", text);
        Assume.that(DesignText.movedByFormat(parsed).isEmpty());
        String formatted = DesignText.format(parsed);
        assertThat(formatted.replace("\n\n\n", "\n<TWO>\n")).as("seed %d", seed).doesNotContain("<TWO>");
        List<String> lines = text.lines().toList();
        NavigableMap<Place, String> before = things(text);
        NavigableMap<Place, String> after = things(formatted);
        Map<String, Comment> kept = comments(formatted).collect(Collectors.toMap(Comment::text, comment -> comment));
        assertThat(kept).hasSameSizeAs(comments(text).toList());
        comments(text).filter(comment -> !comment.ownLine()).forEach(comment -> {
            Place place = kept.get(comment.text()).place();
            boolean isOnDash = lines.get(comment.place().line() - 1).strip().startsWith("-  #");
            List<String> own = Stream.of(before.floorEntry(comment.place()), isOnDash ? before.ceilingEntry(comment.place()) : null)
                    .filter(Objects::nonNull).map(Map.Entry::getValue).toList();
            assertThat(Stream.of(after.floorEntry(place), after.ceilingEntry(place)).filter(Objects::nonNull).map(Map.Entry::getValue))
                    .as("#%s, seed %d%n%s%nbecame%n%s", comment.text(), seed, text, formatted)
                    .anyMatch(thing -> own.stream().anyMatch(each -> each.startsWith(thing)));
        });
    }

    private static Stream<Comment> comments(String text) {
        return YamlReader.read(text, new Problems()).orElseThrow().comments().stream();
    }

    /// The elements and other entries of a design, by where they begin.
    private static NavigableMap<Place, String> things(String text) {
        NavigableMap<Place, String> things = new TreeMap<>(Comparator.comparingInt(Place::line).thenComparingInt(Place::column));
        for (Entry part : ((Mapping) root(text)).entries()) {
            things.put(part.key().place(), part.name());
            for (Entry entry : part.value() instanceof Mapping mapping ? mapping.entries() : List.<Entry>of()) {
                things.put(entry.key().place(), part.name() + "/" + entry.name());
                for (Node item : entry.value() instanceof Sequence sequence ? sequence.items() : List.<Node>of()) {
                    things.put(item.place(), part.name() + "/" + entry.name() + "/" + name(item));
                }
            }
        }
        return things;
    }

    private static String name(Node item) {
        return NAMES.stream().flatMap(key -> item instanceof Mapping mapping ? mapping.value(key).stream() : Stream.empty())
                .findFirst().map(name -> ((Scalar) name).text()).orElse("");
    }

    private static Node root(String text) {
        return YamlReader.read(text, new Problems()).orElseThrow().root();
    }
}
