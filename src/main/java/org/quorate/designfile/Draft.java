package org.quorate.designfile;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.yaml.Comments;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Place;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.FileProblem;
import org.quorate.model.Limits;

/// A text that holds no usable design yet: all that is wrong with it, and the design that it would be without that.
///
/// @param problems in the order of the text
/// @param rest     empty where too much is wrong
/// @param lost     names of elements that the rest may lack
public record Draft(List<FileProblem> problems, Optional<DesignText.Parsed> rest, Set<String> lost) {

    private static final int MOST_ROUNDS = 20;

    static Draft of(String text) {
        Problems problems = new Problems();
        AtomicReference<String> leftOut = new AtomicReference<>("");
        Optional<Node> root = YamlReader.readMended(text, problems, leftOut::set);
        if (root.isEmpty()) {
            Problems first = new Problems();
            // A long text is not mended, so its syntax can be right.
            YamlReader.read(text, first).ifPresent(document -> read(document.root(), first, ""));
            return new Draft((problems.areFatal() ? problems : first).errors(), Optional.empty(), Set.of());
        }
        String unread = Objects.requireNonNullElse(leftOut.get(), "");
        Optional<DesignText.Parsed> rest = read(root.get(), problems, unread);
        Set<String> lost = unread.lines().flatMap(line -> List.of(line.split("[^\\w.-]+")).stream())
                .collect(Collectors.toCollection(HashSet::new));
        Problems wrong = problems;
        for (int round = 0; rest.isEmpty() && !wrong.isPastLimit() && round < MOST_ROUNDS && (round == 0 || wrong.areFatal()); round++) {
            Set<Place> places =
                    wrong.errors().stream().map(problem -> new Place(problem.line(), problem.column())).collect(Collectors.toSet());
            root = Optional.of(without(root.get(), places, lost));
            wrong = new Problems();
            rest = read(root.get(), wrong, "");
        }
        return new Draft(problems.errors(), rest, Set.copyOf(lost));
    }

    private static Optional<DesignText.Parsed> read(Node root, Problems problems, String leftOut) {
        Optional<Migrations.Migrated> migrated = Migrations.toCurrent(root, problems);
        if (migrated.isEmpty()) {
            return Optional.empty();
        }
        Reading reading = new Reading(problems, migrated.get().from(), leftOut);
        Mapping tree = migrated.get().root();
        Optional<DesignDocument> document = DocumentForms.DOCUMENT.read(tree, "The design", reading);
        reading.checkReferences();
        return problems.areFatal() ? Optional.empty()
                : document.map(read -> read.toDesign(reading)).filter(read -> Limits.exceededBy(read.design().topology()).isEmpty())
                        .map(read -> new DesignText.Parsed(read.design(), Comments.NONE, List.of(),
                                migrated.get().from(), new Places(tree, reading.elements()), read.shortForms()));
    }

    /// The node without what stands at these places.
    private static Node without(Node node, Set<Place> wrong, Set<String> lost) {
        return switch (node) {
            case Scalar scalar -> scalar;
            case Mapping mapping -> mapping.withEntries(mapping.entries().stream()
                    .filter(entry -> !wrong.contains(entry.key().place()) && !wrong.contains(entry.value().place()))
                    .map(entry -> new Entry(entry.key(), without(entry.value(), wrong, lost))).toList());
            case Sequence sequence -> new Sequence(sequence.place(), sequence.items().stream().filter(item -> !isLost(item, wrong, lost))
                    .map(item -> without(item, wrong, lost)).toList(), sequence.style());
        };
    }

    private static boolean isLost(Node item, Set<Place> wrong, Set<String> lost) {
        boolean isWrong = wrong.contains(item.place());
        if (isWrong && item instanceof Mapping mapping && !mapping.entries().isEmpty()
                && mapping.entries().getFirst().value() instanceof Scalar name) {
            lost.add(name.text());
        }
        return isWrong;
    }
}
