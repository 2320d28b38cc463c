package org.quorate.app.panel.inspector.parameter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.Parameter;
import org.quorate.agents.ParameterLabels;
import org.quorate.agents.ParameterType;
import org.quorate.agents.Releases;
import org.quorate.analysis.agents.AgentDemand;
import org.quorate.app.panel.inspector.editor.Changes;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.FormRows;
import org.quorate.app.panel.inspector.editor.RowButtons;
import org.quorate.app.panel.inspector.editor.WideEditor;
import org.quorate.app.panel.inspector.parameter.ParameterWords.Section;
import org.quorate.model.Cluster;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Edits what may be known of a list of sets: a typed field for each value of the first set that always applies, and for
/// what is needed or often set; others that are known are searched for and added. Ids, rules, scores and further sets are in the
/// fields of the sets, below when they are asked for.
public final class KnownParameters implements WideEditor<List<NvSet>> {

    private final Known known;
    private final FormContext context;
    private final Changes<List<NvSet>> changes;
    private final Editor<List<NvSet>> sets;
    private final boolean headed;
    private final VBox rows = new VBox();
    private final ParameterSearch search;
    private final VBox node;
    private final Map<Parameter, Editor<Optional<Value>>> editors = new LinkedHashMap<>();
    private final Set<String> wanted = new LinkedHashSet<>();
    private List<? extends Record> owners = List.of();
    private List<List<NvSet>> values = List.of();
    private String component = "";
    private List<InheritedValues> inherited = List.of();
    /// The inherited values that the fields show while they are empty.
    private Map<Parameter, String> prompts = Map.of();
    private boolean shownBefore;

    /// Which parameters the owner of the sets can have.
    @FunctionalInterface
    public interface Known {

        List<Parameter> of(Record owner, Topology topology, AgentCatalogue catalogue);
    }

    private KnownParameters(String word, Known known, boolean headed, EditorType<List<NvSet>> setsType, FormContext context,
                            Changes<List<NvSet>> changes) {
        this.known = known;
        this.headed = headed;
        this.context = context;
        this.changes = changes;
        sets = setsType.create(context, changes);
        Button unfold = RowButtons.of("Edit attribute sets", "mdi2c-code-braces", this::unfoldSets);
        unfold.setMinWidth(Region.USE_PREF_SIZE);
        unfold.setTooltip(new Tooltip("Edit the attribute sets with their IDs, rules and scores"));
        rows.getStyleClass().add("form");
        search = new ParameterSearch(word, unfold, this::addable, this::add);
        node = new VBox(rows, search.node());
        node.getStyleClass().add("known-parameters");
    }

    /// @param word what one is called: "parameter"
    public static EditorType<List<NvSet>> of(String word, Known known, EditorType<List<NvSet>> sets) {
        return (context, changes) -> new KnownParameters(word, known, false, sets, context, changes);
    }

    /// Under headings of their own.
    public static EditorType<List<NvSet>> headed(String word, Known known, EditorType<List<NvSet>> sets) {
        return (context, changes) -> new KnownParameters(word, known, true, sets, context, changes);
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public void about(List<? extends Record> records) {
        inherited = records.stream().map(owner -> new InheritedValues(owner, component, context.facts().get())).toList();
        owners = inherited.stream().map(InheritedValues::resolved).toList();
    }

    @Override
    public void edits(String name) {
        component = name;
    }

    @Override
    public void showAll(List<List<NvSet>> newValues) {
        values = newValues;
        sets.showAll(newValues);
        List<Parameter> shown = shown();
        // An installed agent's own description can arrive while the user types.
        boolean inUse = rows.isFocusWithin() && names(editors.keySet()).equals(names(shown));
        if (rows.getChildren().isEmpty() || !inUse && !List.copyOf(editors.keySet()).equals(shown)) {
            rebuild(shown);
        } else if (!prompts(editors.keySet()).equals(prompts)) {
            Optional<Parameter> focused = editors.entrySet().stream().filter(each -> each.getValue().node().isFocusWithin())
                    .map(Map.Entry::getKey).findFirst();
            rebuild(List.copyOf(editors.keySet()));
            focused.ifPresent(this::focus);
        }
        editors.forEach((parameter, editor) -> editor.showAll(ownValues(parameter.name())));
        search.offer(!addable("").isEmpty());
        if (!shownBefore && isMoreThanFields()) {
            unfoldSets();
        }
        shownBefore = true;
    }

    @Override
    public void showNothing(String hint) {
        values = List.of();
        editors.clear();
        Label label = new Label(hint);
        label.getStyleClass().add("muted");
        rows.getChildren().setAll(label);
        sets.showNothing(hint);
    }

    /// A value that does not count leaves its field to the inherited one.
    private List<Optional<Value>> ownValues(String name) {
        List<Optional<Value>> own = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            Optional<Value> value = value(values.get(i), name);
            boolean isOverridden = value.isPresent() && i < inherited.size() && inherited.get(i).overrides(name, value.get());
            own.add(isOverridden ? Optional.empty() : value);
        }
        return own;
    }

    private Map<Parameter, String> prompts(Collection<Parameter> parameters) {
        Map<Parameter, String> all = new LinkedHashMap<>();
        for (Parameter parameter : parameters) {
            List<Optional<String>> ofEach = inherited.stream().map(each -> each.prompt(parameter)).distinct().toList();
            if (ofEach.stream().anyMatch(Optional::isPresent)) {
                all.put(parameter, ofEach.size() == 1 ? ofEach.getFirst().orElseThrow() : MIXED + " (inherited)");
            }
        }
        return all;
    }

    private static Set<String> names(Collection<Parameter> parameters) {
        return parameters.stream().map(Parameter::name).collect(Collectors.toSet());
    }

    private void rebuild(List<Parameter> shown) {
        Map<Parameter, Editor<Optional<Value>>> kept = new LinkedHashMap<>(editors);
        Map<Parameter, String> former = prompts;
        prompts = prompts(shown);
        kept.keySet().removeIf(parameter -> !Objects.equals(former.get(parameter), prompts.get(parameter)));
        editors.clear();
        boolean divided = headed && !owners.isEmpty() && owners.getFirst() instanceof Primitive primitive
                && context.topology().get().isFenceDevice(primitive);
        List<Region> sections = new ArrayList<>();
        for (Section section : divided ? EnumSet.range(Section.TARGETS, Section.BEHAVIOUR) : EnumSet.of(Section.PLAIN)) {
            List<Parameter> here = shown.stream().filter(each -> !divided || Section.ofFenceParameter(each.name()) == section).toList();
            FormRows fields = new FormRows();
            here.forEach(parameter -> fields.add(ParameterLabels.of(parameter.name()) + (parameter.isSecret() ? " (secret name)" : ""),
                    help(parameter), editor(parameter, kept), isShort(parameter) ? FormRows.Size.SHORT : FormRows.Size.USUAL));
            if (!divided) {
                sections.add(fields);
            } else if (!here.isEmpty() || section == Section.BEHAVIOUR) {
                sections.add(new FoldingSection(section.title, here.stream().anyMatch(Parameter::required) ? "required" : "", fields));
            }
        }
        rows.getChildren().setAll(sections);
    }

    private String help(Parameter parameter) {
        String ifEmpty = prompts.containsKey(parameter) ? "\nIf empty: " + prompts.get(parameter) : "";
        return parameter.name() + "\n" + ParameterEditor.meaning(parameter) + ifEmpty;
    }

    private Editor<Optional<Value>> editor(Parameter parameter, Map<Parameter, Editor<Optional<Value>>> kept) {
        String prompt = prompts.get(parameter);
        EditorType<Optional<Value>> type =
                prompt == null ? ParameterEditor.of(parameter) : ParameterEditor.of(parameter.asOptional(), prompt);
        Editor<Optional<Value>> editor = kept.containsKey(parameter) ? kept.get(parameter)
                : type.create(context, change -> set(parameter.name(), change));
        editor.node().setId("parameter-" + parameter.name());
        editors.put(parameter, editor);
        return editor;
    }

    private boolean isShort(Parameter parameter) {
        return !prompts.containsKey(parameter) && parameter.type() != ParameterType.STRING && parameter.type() != ParameterType.SELECT;
    }

    private void set(String name, UnaryOperator<Optional<Value>> change) {
        changes.make(value -> NvSet.with(value, name, change.apply(value(value, name))));
    }

    /// What is needed, what is often set, the rest that has a value in the order of the set, then what was added and has none yet.
    private List<Parameter> shown() {
        Map<String, Parameter> shown = new LinkedHashMap<>();
        List<Parameter> all = known();
        all.stream().filter(parameter -> parameter.required() || ParameterWords.isOftenSet(parameter.name()))
                .sorted(Comparator.comparing(Parameter::required).reversed().thenComparing(parameter -> ParameterWords.rank(parameter.name())))
                .forEach(parameter -> shown.put(parameter.name(), parameter));
        owners.stream().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .flatMap(primitive -> AgentDemand.neededParameters(context.facts().get().resources(), primitive).stream())
                .flatMap(name -> all.stream().filter(parameter -> parameter.name().equals(name)))
                .forEach(parameter -> shown.putIfAbsent(parameter.name(), parameter));
        values.stream().flatMap(value -> plain(value).stream()).flatMap(set -> set.pairs().stream()).filter(KnownParameters::isPlain)
                .forEach(pair -> shown.putIfAbsent(pair.name(), describe(pair.name())));
        inherited.stream().flatMap(each -> each.names().stream()).forEach(name -> shown.putIfAbsent(name, describe(name)));
        all.stream().filter(parameter -> wanted.contains(parameter.name())).forEach(parameter -> shown.putIfAbsent(parameter.name(), parameter));
        if (isOfCluster()) {
            // The attribute sets show them.
            shown.keySet().removeAll(KnownOptions.WRITTEN_BY_PACEMAKER);
        }
        return shown.values().stream().filter(parameter -> !isOwn(parameter)).toList();
    }

    /// Whether each of several has a text of its own. Those stand in the table of differences: one field for all would make them alike.
    private boolean isOwn(Parameter parameter) {
        return values.size() > 1 && headed && !parameter.isSecret() && values.stream()
                .flatMap(value -> value(value, parameter.name()).stream()).filter(Value.Text.class::isInstance).distinct().count() == values.size();
    }

    private Parameter describe(String name) {
        return known().stream().filter(parameter -> parameter.name().equals(name)).findFirst().orElseGet(() -> new Parameter(name, ParameterType.STRING,
                List.of(), Optional.empty(), false, false, false, false, Optional.empty(), Releases.ALL, ""));
    }

    /// what all of the owners can have
    private List<Parameter> known() {
        List<List<Parameter>> ofEach = owners.stream().map(owner -> known.of(owner, context.topology().get(), context.agents().get()))
                .distinct().toList();
        return ofEach.stream().limit(1).flatMap(List::stream)
                .filter(parameter -> ofEach.size() == 1 || ofEach.stream().allMatch(each -> each.stream().anyMatch(other -> other.name().equals(parameter.name())))).toList();
    }

    /// One that has a field already is found by its whole name, lest another be taken for it.
    private List<Parameter> addable(String typed) {
        Set<String> present = new LinkedHashSet<>(editors.keySet().stream().map(Parameter::name).toList());
        present.remove(typed);
        return known().stream().filter(parameter -> !parameter.deprecated() && isKnownToTarget(parameter) && !present.contains(parameter.name())).toList();
    }

    private boolean isKnownToTarget(Parameter parameter) {
        return parameter.isKnownTo(context.facts().get().version());
    }

    private void add(Parameter parameter) {
        wanted.add(parameter.name());
        showAll(values);
        focus(parameter);
    }

    private void focus(Parameter parameter) {
        Optional.ofNullable(editors.get(parameter)).map(Editor::node).flatMap(field -> Stream.of(".text-input", ".combo-box")
                .flatMap(kind -> field.lookupAll(kind).stream()).findFirst()).ifPresent(Node::requestFocus);
    }

    private static Optional<NvSet> plain(List<NvSet> value) {
        return value.stream().filter(set -> set.rule().isEmpty() && set.reference().isEmpty()).findFirst();
    }

    private static Optional<Value> value(List<NvSet> value, String name) {
        return plain(value).flatMap(set -> set.pair(name)).map(Nv::value);
    }

    private static boolean isPlain(Nv pair) {
        return pair.value() instanceof Value.Text || pair.value() instanceof Value.Secret;
    }

    /// Whether the fields leave out something that counts: rules, other sets, values that stand elsewhere.
    private boolean isMoreThanFields() {
        return values.stream().flatMap(value -> value.stream().skip(1)).anyMatch(this::matters) || values.stream().flatMap(List::stream)
                .anyMatch(set -> set.rule().isPresent() || set.reference().isPresent() || !set.pairs().stream().allMatch(KnownParameters::isPlain));
    }

    /// Agents keep their own notes in further sets of the cluster's properties.
    private boolean matters(NvSet further) {
        Set<String> options = names(known());
        return !isOfCluster() || further.pairs().stream().anyMatch(pair -> options.contains(pair.name()));
    }

    private boolean isOfCluster() {
        return !owners.isEmpty() && owners.getFirst() instanceof Cluster;
    }

    private void unfoldSets() {
        if (!node.getChildren().remove(sets.node())) {
            node.getChildren().add(sets.node());
        }
    }
}
