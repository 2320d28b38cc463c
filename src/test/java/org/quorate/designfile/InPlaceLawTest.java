package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Assume;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.LongRange;
import org.quorate.ProofSize;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.TreeMerge;
import org.quorate.designfile.yaml.YamlPrinter;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.template.Templates;

/// Whatever is changed in a design, its text is changed in that place, however it was written.
class InPlaceLawTest {

    private static final Pattern COMMENT = Pattern.compile("# c[0-9]+\\.");
    private static final List<String> TEXTS = texts();

    private static List<String> texts() {
        try (Stream<Path> samples = Files.list(Path.of("samples"))) {
            Stream<String> files = samples.filter(file -> file.toString().matches(".*(two|three).*yaml")).sorted()
                    .map(InPlaceLawTest::text);
            Stream<String> templates = Templates.all().stream().map(template -> DesignText.print(template.create(Map.of()), Comments.NONE));
            return Stream.concat(files, templates).toList();
        } catch (IOException missing) {
            throw new IllegalStateException(missing);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException missing) {
            throw new IllegalStateException(missing);
        }
    }

    @Property(tries = 40, seed = "13", shrinking = ShrinkingMode.OFF)
    void anyEditIsMadeInPlace(@ForAll long seed) throws UnusableFileException {
        edit(TextChoice.evenly(TEXTS, seed), seed);
    }

    @Example
    void aRangeKeepsItsCommentsWhenItsMembersChangePlaces() throws UnusableFileException {
        edit(text(Path.of("samples/three-roles-of-a-vm.yaml")), 5835);
    }

    @Example
    void aRangeInsideALineKeepsItsCommentsWhenItsMembersChangePlaces() throws UnusableFileException {
        edit(text(Path.of("samples/three-roles-of-a-vm.yaml")), 13_787);
    }

    @Property(tries = 20_000, generation = GenerationMode.EXHAUSTIVE, shrinking = ShrinkingMode.OFF)
    @Tag("full")
    void soAreTwentyThousand(@ForAll @LongRange(max = 19_999) long seed) throws UnusableFileException {
        if (ProofSize.CURRENT.includes(seed)) {
            edit(TextChoice.rarelyTheLargest(TEXTS, seed), seed);
        }
    }

    private static void edit(String original, long seed) throws UnusableFileException {
        String text = Handwriting.of(tree(original), seed);
        DesignText.Parsed parsed = DesignText.parsePart("hand.yaml", text);
        Mapping changed = new TreeEdit(seed).apply(tree(DesignText.print(parsed.design(), Comments.NONE)));
        Optional<Design> next = design(YamlPrinter.print(changed, Comments.NONE));
        Assume.that(next.isPresent());

        String there = inPlace(parsed, next.get(), seed);
        inPlace(DesignText.parsePart("there.yaml", there), parsed.design(), seed);
    }

    @Property(tries = 25, seed = "13", shrinking = ShrinkingMode.OFF)
    void whatBothHaveLeftStaysInTheMerge(@ForAll long seed) throws UnusableFileException {
        merge(TextChoice.evenly(TEXTS, seed), seed);
    }

    @Property(tries = 5_000, seed = "14", shrinking = ShrinkingMode.OFF)
    @Tag("full")
    void soItDoesInFiveThousand(@ForAll long seed) throws UnusableFileException {
        if (ProofSize.CURRENT.includes(seed)) {
            merge(TextChoice.rarelyTheLargest(TEXTS, seed), seed);
        }
    }

    private static void merge(String original, long seed) throws UnusableFileException {
        String text = Handwriting.of(tree(original), seed);
        DesignText.Parsed base = DesignText.parsePart("hand.yaml", text);
        Optional<DesignText.Parsed> ours = edited(base, seed + 1);
        Optional<DesignText.Parsed> theirs = edited(base, seed + 2);
        Assume.that(ours.isPresent() && theirs.isPresent());
        DesignMerge merge = new DesignMerge(base, ours.get(), theirs.get());
        if (merge.conflicts().isEmpty()) {
            Set<String> left = comments(ours.get().comments().text());
            left.retainAll(comments(theirs.get().comments().text()));
            Optional<String> merged = merged(merge);
            Assume.that(merged.isPresent());
            assertThat(comments(merged.get())).as("seed %d%n%s%nbecame%n%s", seed, text, merged.get()).containsAll(left);
        }
    }

    /// Empty where one has removed what the other needs.
    private static Optional<String> merged(DesignMerge merge) {
        try {
            return Optional.of(merge.text(TreeMerge.Side.OURS));
        } catch (UnusableFileException apart) {
            return Optional.empty();
        }
    }

    private static Optional<DesignText.Parsed> edited(DesignText.Parsed base, long seed) throws UnusableFileException {
        Mapping changed = new TreeEdit(seed).apply(tree(DesignText.print(base.design(), Comments.NONE)));
        Optional<String> text =
                design(YamlPrinter.print(changed, Comments.NONE)).flatMap(next -> DesignText.inPlace(next, base.comments()));
        return text.isEmpty() ? Optional.empty() : Optional.of(DesignText.parsePart("edited.yaml", text.get()));
    }

    private static String inPlace(DesignText.Parsed parsed, Design next, long seed) {
        String text = parsed.comments().text();
        assertThat(DesignText.write(parsed.design(), parsed.comments())).isEqualTo(text);
        Optional<String> changed = DesignText.inPlace(next, parsed.comments());
        if (changed.isEmpty() && !parsed.shortForms().isEmpty()) {
            // what was said once may have to be written out in a place that has no lines of its own
            return DesignText.write(next, parsed.comments());
        }
        Supplier<String> change = () -> "seed %d%n%s%nis to become%n%s".formatted(seed, text, DesignText.print(next, Comments.NONE));
        assertThat(changed).as(change).isPresent();
        if (values(next).containsAll(values(parsed.design()))) {
            assertThat(comments(changed.get())).as("seed %d%n%s%nbecame%n%s", seed, text, changed.get()).containsAll(comments(text));
        }
        return changed.get();
    }

    /// What is said of which thing, whatever the value: where all of it stays, every comment does.
    static Set<String> values(Design design) {
        Set<String> all = new HashSet<>();
        collect(DesignText.tree(design), "", all);
        return all;
    }

    private static void collect(Node node, String path, Set<String> into) {
        into.add(path);
        switch (node) {
            case Scalar _ -> {
            }
            case Mapping mapping -> mapping.entries().forEach(entry -> collect(entry.value(), path + "/" + entry.name(), into));
            case Sequence sequence -> {
                int index = 0;
                for (Node item : sequence.items()) {
                    collect(item, path + "/" + (item instanceof Mapping mapping ? mapping.label().orElse("" + index) : "" + index), into);
                    index++;
                }
            }
        }
    }

    static Set<String> comments(String text) {
        return COMMENT.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    static Mapping tree(String text) {
        return (Mapping) YamlReader.read(text, new Problems()).orElseThrow().root();
    }

    private static Optional<Design> design(String text) {
        try {
            return Optional.of(DesignText.parsePart("next.yaml", text).design());
        } catch (UnusableFileException refused) {
            return Optional.empty();
        }
    }
}
