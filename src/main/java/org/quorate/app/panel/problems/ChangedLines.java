package org.quorate.app.panel.problems;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.app.widget.words.Summary;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Names;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Term;
import org.quorate.model.Value;

/// What an edit changes, as old and new lines: `fence-shop4  pcmk_host_list=shop04`.
final class ChangedLines {

    /// what the cluster ignores, or only tells where something stands in a file
    private static final Set<String> UNSAID = Set.of("id", "foreign", "layout", "sections", "reference");

    private final Names names;
    private final List<Line> lines = new ArrayList<>();

    private ChangedLines(Names names) {
        this.names = names;
    }

    /// @param added whether it is a new line and no old one
    /// @param owner whom it is about
    record Line(boolean added, String owner, String text) {
    }

    static List<Line> between(Design before, Design after) {
        ChangedLines changed = new ChangedLines(Names.of(before.topology().elements()));
        before.topology().elements().forEach(element -> changed.compare(before, element, after.topology().elements().find(element.id())));
        after.topology().elements().stream().filter(element -> !before.topology().elements().contains(element.id()))
                .forEach(element -> changed.lines.add(new Line(true, element.name(), whole(element, after))));
        changed.compare("cluster", before.topology().cluster(), after.topology().cluster());
        return List.copyOf(changed.lines);
    }

    private void compare(Design before, Element element, Optional<Element> now) {
        now.ifPresentOrElse(changed -> compare(names.of(element), (Record) element, (Record) changed),
                () -> lines.add(new Line(false, names.of(element), whole(element, before))));
    }

    private static String whole(Element element, Design design) {
        return (Term.of(element, design.topology()).one() + " " + Summary.of(element)).strip();
    }

    private void compare(String owner, Record before, Record after) {
        if (!before.equals(after)) {
            List<String> old = said("", before).toList();
            List<String> now = said("", after).toList();
            old.stream().filter(line -> !now.contains(line)).forEach(line -> lines.add(new Line(false, owner, line)));
            now.stream().filter(line -> !old.contains(line)).forEach(line -> lines.add(new Line(true, owner, line)));
        }
    }

    /// Everything that a value says, a setting a line.
    ///
    /// @param path what leads to it, with a space at its end
    private Stream<String> said(String path, Object value) {
        return switch (value) {
            case Nv pair -> Stream.of(path + pair.name() + "=" + text(pair.value()));
            case NvSet set -> set.pairs().stream().flatMap(pair -> said(path, pair));
            case Operation operation -> Stream.concat(Stream.of("op %s interval=%s".formatted(operation.name(), operation.interval())),
                    said("op " + operation.name() + " ", operation.options()));
            case Map<?, ?> options ->
                    options.entrySet().stream().map(option -> "%s%s=%s".formatted(path, option.getKey(), option.getValue()));
            case Record record ->
                    Stream.of(record.getClass().getRecordComponents()).filter(component -> !UNSAID.contains(component.getName()))
                            .flatMap(component -> component(path, component.getName(), Components.get(record, component.getName())));
            default -> Stream.of(path + value);
        };
    }

    private Stream<String> component(String path, String name, Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.stream().flatMap(present -> component(path, name, present));
            case List<?> list when list.stream().anyMatch(NvSet.class::isInstance) -> list.stream().flatMap(set -> said(kind(name), set));
            case List<?> list when list.stream().allMatch(each -> each instanceof String || each instanceof ElementId) ->
                    list.isEmpty() ? Stream.empty()
                            : Stream.of("%s%s=%s".formatted(path, name, String.join(",", list.stream().map(this::text).toList())));
            case List<?> list -> list.stream().flatMap(each -> said(path, each));
            case ElementId id -> Stream.of(path + name + "=" + text(id));
            case Record record when record.getClass().getRecordComponents().length > 1 -> said(path, record);
            case Map<?, ?> options -> said(path, options);
            default -> Stream.of(path + name + "=" + text(value));
        };
    }

    /// as pcs tells the sets of an object apart
    private static String kind(String component) {
        return switch (component) {
            case "metaAttributes" -> "meta ";
            case "utilization" -> "utilization ";
            case "resourceDefaults" -> "resource default ";
            case "operationDefaults" -> "operation default ";
            default -> "";
        };
    }

    private String text(Object value) {
        return switch (value) {
            case ElementId id -> names.of(id);
            case Value.Text(String text) -> text;
            case Value.Secret(String name) -> "secret " + name;
            case Value.Shared(String pair) -> "same as " + pair;
            case Value.Absent() -> "";
            case Record record when record.getClass().getRecordComponents().length == 1 ->
                    text(Components.get(record, record.getClass().getRecordComponents()[0].getName()));
            default -> value.toString();
        };
    }
}
