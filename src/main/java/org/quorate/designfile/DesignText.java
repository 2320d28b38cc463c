package org.quorate.designfile;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.designfile.form.ItemLimit;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.yaml.CommentFitting;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlPrinter;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Limits;

/// A design as text, and the text as a design.
public final class DesignText {

    private static final Pattern VERSION_LINE = Pattern.compile("(?m)^\\uFEFF?[\"']?quorate[\"']?[ \\t]*:[ \\t]*([0-9]{0,6})");

    private DesignText() {
    }

    /// What a text holds.
    ///
    /// @param comments its comments and the text itself, to be given back to [#write] or [#print]
    /// @param warnings which comments do not stay where they are when it is printed, in the order of the text
    /// @param version  the version of the format that the text has
    /// @param places   where its elements and their entries stand
    /// @param shortForms what the text says once for several elements
    public record Parsed(Design design, Comments comments, List<FileProblem> warnings, int version, Places places, ShortForms shortForms) {

        /// What goes on following from the hosts when the design is edited.
        public FollowingDevices followingDevices() {
            return new FollowingDevices(shortForms.rule());
        }

        /// What the text asks for and does not get.
        public List<FileProblem> unmet() {
            Place place = places.ofSetting("fencing", "by").orElse(Place.NONE);
            return shortForms.rule().stream().flatMap(rule -> rule.unmet(design.topology()).stream())
                    .map(message -> new FileProblem(Severity.WARNING, place.line(), place.column(), message)).toList();
        }
    }

    /// Whether a text means to be a design; it may still have problems.
    public static boolean looksLikeDesign(String text) {
        return VERSION_LINE.matcher(text).find();
    }

    /// The version that a text says it has; empty for a text that is no design.
    static Optional<Integer> versionOf(String text) {
        Matcher line = VERSION_LINE.matcher(text);
        return line.find() && !line.group(1).isEmpty() ? Optional.of(Integer.valueOf(line.group(1))) : Optional.empty();
    }

    /// @param name how messages call the text, usually the file name
    /// @throws UnusableFileException with every problem that was found, each with its line and column
    public static Parsed parse(String name, String text) throws UnusableFileException {
        return parse(name, text, true);
    }

    /// What can be known of a text that [#parse] refuses.
    public static Draft draft(String text) {
        return Draft.of(text);
    }

    /// Parses a part of a design, as a clipboard holds it: it may refer to elements that it does not have.
    public static Parsed parsePart(String name, String text) throws UnusableFileException {
        return parse(name, text, false);
    }

    /// Reads a design from a tree that was assembled in memory.
    ///
    /// @return empty if the tree has errors, which are then among the problems
    public static Optional<Design> fromTree(Node root, List<ItemLimit> limits, Problems problems) {
        Optional<Parsed> parsed = parse(new YamlReader.Document(root, List.of()), limits, problems, true);
        parsed.ifPresent(read -> Limits.exceededBy(read.design().topology())
                .forEach(excess -> problems.error(place(excess, read.places()), excess.message())));
        return parsed.filter(_ -> !problems.areFatal()).map(Parsed::design);
    }

    private static Parsed parse(String name, String text, boolean whole) throws UnusableFileException {
        Problems problems = new Problems();
        Optional<Parsed> parsed = YamlReader.read(text, problems).flatMap(document -> parse(document, List.of(), problems, whole));
        if (problems.areFatal() || parsed.isEmpty()) {
            throw new UnusableFileException(name, whole && !problems.isPastLimit() ? draft(text).problems() : problems.errors());
        }
        Parsed read = parsed.get();
        List<FileProblem> excesses = Limits.exceededBy(read.design().topology()).stream().map(excess -> problem(excess, read.places())).toList();
        if (!excesses.isEmpty()) {
            throw new UnusableFileException(name, excesses);
        }
        return new Parsed(read.design(), read.comments().in(text), read.warnings(), read.version(), read.places(), read.shortForms());
    }

    private static Place place(Limits.Excess excess, Places places) {
        return excess.element().map(id -> places.of(id, excess.key())).orElseGet(() -> places.ofSetting("resourceDefaults", excess.key()))
                .orElse(Place.NONE);
    }

    private static FileProblem problem(Limits.Excess excess, Places places) {
        Place place = place(excess, places);
        return new FileProblem(Severity.ERROR, place.line(), place.column(), excess.message());
    }

    private static Optional<Parsed> parse(YamlReader.Document document, List<ItemLimit> limits, Problems problems, boolean whole) {
        Optional<Migrations.Migrated> migrated = Migrations.toCurrent(document.root(), problems);
        if (migrated.isEmpty()) {
            return Optional.empty();
        }
        Reading reading = new Reading(problems, migrated.get().from(), "");
        limits.forEach(reading::limit);
        Mapping root = migrated.get().root();
        Optional<DesignDocument> read = DocumentForms.DOCUMENT.read(root, "The design", reading);
        if (whole) {
            reading.checkReferences();
        }
        if (problems.areFatal() || read.isEmpty()) {
            return Optional.empty();
        }
        DesignDocument.Read made = read.get().toDesign(reading);
        Design design = made.design();
        Comments comments = CommentFitting.fit(root, document.comments(), () -> tree(design), labels(reading), problems);
        return Optional.of(new Parsed(design, comments, problems.warnings(), migrated.get().from(), new Places(root, reading.elements()), made.shortForms()));
    }

    /// Of several elements that an item stands for, the first.
    private static Map<Place, String> labels(Reading reading) {
        Map<Place, String> labels = new HashMap<>();
        reading.members().values().stream().flatMap(List::stream).filter(member -> !member.elements().isEmpty())
                .forEach(member -> labels.put(member.written().place(), member.elements().getFirst().value()));
        return labels;
    }

    /// The text that a design came from, changed only where the design has changed. A text that changes gets the current version.
    /// A text of version 0, which has other keys, is written in the program's own form, as is a design that came from none.
    ///
    /// @param comments what the text had beside the design
    public static String write(Design design, Comments comments) {
        return inPlace(design, comments).orElseGet(() -> print(design, comments));
    }

    /// Empty where the text cannot be changed in place.
    static Optional<String> inPlace(Design design, Comments comments) {
        return comments.text().isEmpty() ? Optional.empty() : TextChange.of(comments.text(), design);
    }

    /// The program's own form: the same design and comments give the same text.
    ///
    /// @param comments those of the text that the design came from; those of elements that are gone are left out
    public static String print(Design design, Comments comments) {
        return YamlPrinter.print(tree(design), comments);
    }

    /// A text in the program's own form, which goes on saying once what it says once.
    public static String format(Parsed parsed) {
        return unchangedOrRaised(parsed, version -> formatted(parsed, version, new Problems()));
    }

    /// The same as [#format], with one entry for each object.
    public static String expand(Parsed parsed) {
        return unchangedOrRaised(parsed, version -> YamlPrinter.print(tree(parsed.design(), version), parsed.comments()));
    }

    /// An earlier version line is no reason to change a text.
    private static String unchangedOrRaised(Parsed parsed, IntFunction<String> printer) {
        String text = parsed.comments().text();
        boolean isEarlier = parsed.version() >= FormatVersion.FIRST && parsed.version() < FormatVersion.CURRENT;
        return isEarlier && printer.apply(parsed.version()).equals(text) ? text : printer.apply(versionAfterChange(parsed));
    }

    /// Returns the current version, unless the changed text would not open: only version 1 accepts a literal `{n}` in an address.
    static int versionAfterChange(Parsed parsed) {
        boolean canBeRaised = parsed.version() != FormatVersion.FIRST
                || TextChange.parsed(print(parsed.design(), Comments.NONE)).isPresent();
        return canBeRaised ? FormatVersion.CURRENT : FormatVersion.FIRST;
    }

    /// Which comments do not stay where they are in [#format].
    public static List<FileProblem> movedByFormat(Parsed parsed) {
        Problems problems = new Problems();
        formatted(parsed, versionAfterChange(parsed), problems);
        return parsed.shortForms().isEmpty() ? parsed.warnings() : problems.warnings();
    }

    private static String formatted(Parsed parsed, int version, Problems problems) {
        if (parsed.version() < FormatVersion.FIRST || parsed.comments().text().isEmpty()) {
            return print(parsed.design(), parsed.comments());
        }
        YamlReader.Document document = YamlReader.read(parsed.comments().text(), new Problems()).orElseThrow();
        Mapping whole = tree(parsed.design(), version);
        Mapping tree = parsed.shortForms().isEmpty() ? whole : parsed.shortForms().shortened(whole, (Mapping) document.root());
        return YamlPrinter.print(tree, CommentFitting.fitWhole(document, parsed.comments().text(), tree,
                parsed.shortForms().labels(), problems));
    }

    /// The design as the program writes it.
    static Mapping tree(Design design) {
        return tree(design, FormatVersion.CURRENT);
    }

    /// The design as a text of some version says it. A version with short forms has to deny those that are not meant.
    static Mapping tree(Design design, int version) {
        Mapping written = (Mapping) DocumentForms.DOCUMENT.write(DesignDocument.of(design));
        Mapping tree = Migrations.asIn(version, written).with("quorate", Scalar.bare(version));
        return version < FormatVersion.OF_SHORT_FORMS ? tree : ShortForms.denied(tree, design.topology());
    }
}
