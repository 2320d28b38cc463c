package org.quorate.app.panel.inspector.editor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Components;
import org.quorate.model.Topology;

/// The fields of a record type, in sections.
///
/// @param type     the record
/// @param words    says of a record what its row does not show; empty: nothing
/// @param options  those of a record that the words name
public record Form<R extends Record>(Class<R> type, List<Section> sections, Function<R, String> words, Function<R, Set<String>> options) {

    public Form {
        sections = List.copyOf(sections);
    }

    public Form(Class<R> type, List<Section> sections) {
        this(type, sections, record -> "", _ -> Set.of());
    }

    /// The same with words above its row.
    public Form<R> saying(Function<R, String> newWords) {
        return new Form<>(type, sections, newWords, options);
    }

    /// The same with words that name options.
    public Form<R> saying(Function<R, String> newWords, Function<R, Set<String>> named) {
        return new Form<>(type, sections, newWords, named);
    }

    /// @param title    empty: no heading
    /// @param applies  whether the section says something of a record
    /// @param isFolded whether it is folded at first
    /// @param note     summarises a record at the end of the heading; empty: nothing
    public record Section(Kind kind, String title, List<Field> fields, BiPredicate<Record, Topology> applies, boolean isFolded,
            Function<Record, String> note) {

        public Section {
            fields = List.copyOf(fields);
        }

        Section(Kind kind, String title, List<Field> fields) {
            this(kind, title, fields, (_, _) -> true, false, _ -> "");
        }

        public Section when(Predicate<Record> newApplies) {
            return when((record, _) -> newApplies.test(record));
        }

        public Section when(BiPredicate<Record, Topology> newApplies) {
            return new Section(kind, title, fields, newApplies, isFolded, note);
        }

        /// Marks the parameters of an agent, which the inspector shows right after it.
        public Section asParameters() {
            return new Section(Kind.PARAMETERS, title, fields, applies, isFolded, note);
        }

        public Section folded() {
            return new Section(kind, title, fields, applies, true, note);
        }

        /// Shows the number of entries in the heading, unless it is 0.
        public Section counting(ToIntFunction<Record> count) {
            return noting(record -> count.applyAsInt(record) == 0 ? "" : String.valueOf(count.applyAsInt(record)));
        }

        public Section noting(Function<Record, String> newNote) {
            return new Section(kind, title, fields, applies, isFolded, newNote);
        }

        /// Whether a record has no value for any field.
        public boolean isEmptyIn(Record record) {
            return fields.stream().allMatch(field -> switch (Components.get(record, field.component())) {
                case Optional<?> optional -> optional.isEmpty();
                case Collection<?> items -> items.isEmpty();
                case Map<?, ?> map -> map.isEmpty();
                case Boolean flag -> !flag;
                default -> false;
            });
        }
    }

    public static <R extends Record> Form<R> of(Class<R> type, Field... fields) {
        return new Form<>(type, List.of(new Section(Kind.OTHER, "", List.of(fields))));
    }

    public enum Kind { GENERAL, PARAMETERS, ADVANCED, OTHER }

    public static Section general(Field... fields) {
        return new Section(Kind.GENERAL, "General", List.of(fields));
    }

    public static Section advanced(Field... fields) {
        return new Section(Kind.ADVANCED, "Advanced", List.of(fields));
    }

    public static Section section(String title, Field... fields) {
        return new Section(Kind.OTHER, title, List.of(fields));
    }

    /// The form of an object that is shown below another one. Only the first object has a "General" section with a name; this object's name
    /// moves to "Advanced".
    public Form<R> asPart() {
        List<Field> rare = new ArrayList<>();
        List<Section> rest = new ArrayList<>();
        for (Section section : sections) {
            if (section.kind() == Kind.GENERAL) {
                Map<Boolean, List<Field>> fields = section.fields().stream()
                        .collect(Collectors.partitioningBy(field -> field.component().equals("name")));
                rare.addAll(fields.get(true));
                if (!fields.get(false).isEmpty()) {
                    rest.add(new Section(Kind.GENERAL, "", fields.get(false)).when(section.applies()));
                }
            } else if (section.kind() == Kind.ADVANCED) {
                rare.addAll(section.fields());
            } else {
                rest.add(section);
            }
        }
        rest.add(advanced(rare.toArray(Field[]::new)).folded());
        return new Form<>(type, rest, words, options);
    }

    /// The sections of some kinds. "General" loses its heading, because it opens the inspector.
    public Form<R> only(Set<Kind> kinds) {
        List<Section> kept = sections.stream().filter(section -> kinds.contains(section.kind()))
                .map(section -> section.kind() == Kind.GENERAL ? new Section(Kind.GENERAL, "", section.fields()).when(section.applies()) : section)
                .toList();
        return new Form<>(type, kept, words, options);
    }

    public Stream<Field> fields() {
        return sections.stream().flatMap(section -> section.fields().stream());
    }
}
