package org.quorate.app.panel.outline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.collections.ListChangeListener;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.control.TreeCell;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.document.Derived;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.Panel;
import org.quorate.app.widget.control.Fields;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.control.Rows;
import org.quorate.app.widget.control.ShortNames;
import org.quorate.app.widget.finding.Severities;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.app.widget.words.Summary;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.model.Note;
import org.quorate.model.Topology;
import org.quorate.rules.CheckResult;
import org.quorate.text.Abbreviations;
import org.quorate.text.Count;

/// The tree of the design, in step with the selection. What its search finds is framed on the canvas.
public final class OutlinePanel implements Panel {

    private final DesignSession session;
    private final Selection selection;
    private final TreeView<Outline.Line> tree = new TreeView<>(new TreeItem<>());
    private final TextField search = Fields.search("outline-search", "Search outline");
    private final Label count = Labels.of("", "muted", "outline-count");
    private final VBox content;
    private final Label empty = new Label("The design is empty.");
    private final Map<ElementId, TreeItem<Outline.Line>> items = new HashMap<>();
    private final Derived<?, CheckResult> check;
    private final PendingMark pendingFindings;
    private final Requests requests;
    private List<ElementId> found = List.of();
    private Map<ElementId, Severity> worst = Map.of();
    /// the word and the branches that the tree was made of; most edits change neither
    private List<Object> built = List.of();
    private boolean following;

    /// What it asks of the canvas.
    ///
    /// @param reveal brings elements into view
    /// @param seek   frames elements among all others
    public record Requests(Consumer<List<ElementId>> reveal, Consumer<List<ElementId>> seek) {
    }

    /// @param check marks the elements with findings
    public OutlinePanel(DesignSession session, Selection selection, Derived<?, CheckResult> check, Requests requests) {
        this.session = session;
        this.selection = selection;
        this.check = check;
        pendingFindings = new PendingMark(check.freshness());
        this.requests = requests;
        tree.setId("outline");
        tree.setShowRoot(false);
        tree.setFixedCellSize(24);
        tree.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        tree.setCellFactory(view -> new LineCell());
        empty.getStyleClass().addAll("muted", "empty-state");
        StackPane body = new StackPane(empty, tree);
        StackPane.setAlignment(count, Pos.CENTER_RIGHT);
        count.setMouseTransparent(true);
        StackPane field = new StackPane(search, count);
        field.getStyleClass().add("outline-search");
        content = new VBox(field, body);
        content.getStyleClass().add("outline-panel");
        VBox.setVgrow(body, Priority.ALWAYS);
        search.textProperty().subscribe(_ -> seek());
        search.addEventFilter(KeyEvent.KEY_PRESSED, this::searchKey);
        session.listen((before, after) -> {
            if (before.topology() != after.topology()) {
                build();
                if (!word().isEmpty()) {
                    requests.seek().accept(found);
                }
            }
        });
        selection.listen(this::follow);
        tree.getSelectionModel().getSelectedItems().addListener((ListChangeListener<TreeItem<Outline.Line>>) change -> lead());
        check.listen(this::showFindings);
        build();
    }

    @Override
    public String id() {
        return "outline";
    }

    @Override
    public String title() {
        return "Outline";
    }

    @Override
    public String icon() {
        return "mdi2f-file-tree-outline";
    }

    @Override
    public Region content() {
        return content;
    }

    @Override
    public void takeFocus() {
        tree.requestFocus();
    }

    /// What the menu key and the right mouse button show.
    public void setContextMenu(ContextMenu menu) {
        tree.setContextMenu(menu);
    }

    private String word() {
        return search.getText().strip().toLowerCase(Locale.ROOT);
    }

    /// Shows what has the word in its name, in the tree and on the canvas.
    private void seek() {
        build();
        requests.seek().accept(found);
    }

    private void searchKey(KeyEvent event) {
        boolean used = switch (event.getCode()) {
            case ENTER -> go(0);
            case DOWN -> go(1);
            case UP -> go(-1);
            case ESCAPE -> !search.getText().isEmpty();
            default -> false;
        };
        if (event.getCode() == KeyCode.ESCAPE) {
            search.clear();
        }
        if (used) {
            event.consume();
        }
    }

    /// Selects the match that is so many further than the selected one, and goes there.
    private boolean go(int step) {
        if (!found.isEmpty()) {
            int at = selection.primary().map(found::indexOf).orElse(-1);
            ElementId next = found.get(at < 0 ? 0 : Math.floorMod(at + step, found.size()));
            selection.set(next);
            requests.reveal().accept(List.of(next));
        }
        return !found.isEmpty();
    }

    private void build() {
        String word = word();
        found = word.isEmpty() ? List.of() : session.design().topology().elements().stream()
                .filter(element -> (element instanceof Note note ? note.shownText() : element.name()).toLowerCase(Locale.ROOT).contains(word))
                .map(element -> Outline.lineOf(element, session.design().topology())).distinct().toList();
        count.setText(word.isEmpty() ? "" : found.size() + " found");
        List<Outline.Branch> all = Outline.of(session.design().topology());
        List<Outline.Branch> shown = word.isEmpty() ? all : Outline.matching(all, Set.copyOf(found));
        List<Outline.Branch> branches = word.isEmpty() && !all.isEmpty() ? Stream.concat(Stream.of(Outline.tally(session.facts())), shown.stream()).toList() : shown;
        if (built.equals(List.of(word, branches))) {
            showCells();
            return;
        }
        built = List.of(word, branches);
        following = true;
        Set<Outline.Line> folded = new HashSet<>();
        collectFolded(tree.getRoot(), folded);
        items.clear();
        tree.getRoot().getChildren().setAll(branches.stream().map(branch -> item(branch, word.isEmpty() ? folded : Set.of())).toList());
        empty.setText(word.isEmpty() ? "The design is empty." : "No object name contains “" + search.getText().strip() + "”.");
        empty.setVisible(tree.getRoot().getChildren().isEmpty());
        tree.setVisible(!empty.isVisible());
        following = false;
        follow();
    }

    /// Lets the lines in sight say what is so now.
    private void showCells() {
        for (Node node : tree.lookupAll(".tree-cell")) {
            if (node instanceof LineCell cell && !cell.isEmpty()) {
                cell.show(cell.getItem(), false);
            }
        }
    }

    private static void collectFolded(TreeItem<Outline.Line> item, Set<Outline.Line> folded) {
        if (!item.isLeaf() && !item.isExpanded() && item.getParent() != null) {
            folded.add(item.getValue());
        }
        item.getChildren().forEach(child -> collectFolded(child, folded));
    }

    private TreeItem<Outline.Line> item(Outline.Branch branch, Set<Outline.Line> folded) {
        TreeItem<Outline.Line> item = new TreeItem<>(branch.line());
        branch.children().forEach(child -> item.getChildren().add(item(child, folded)));
        if (branch.line() instanceof Outline.Item(ElementId id)) {
            items.put(id, item);
            item.setExpanded(!folded.contains(branch.line()));
        } else {
            item.setExpanded(!word().isEmpty());
        }
        return item;
    }

    /// selection -> tree
    private void follow() {
        if (following) {
            return;
        }
        following = true;
        if (found.isEmpty() && !selection.isEmpty()) {
            requests.seek().accept(List.of());
        }
        tree.getSelectionModel().clearSelection();
        selection.ids().stream().map(items::get).filter(item -> item != null).forEach(item -> {
            for (TreeItem<Outline.Line> above = item.getParent(); above != null; above = above.getParent()) {
                above.setExpanded(true);
            }
        });
        int[] rows = selection.ids().stream().map(items::get).mapToInt(tree::getRow).filter(row -> row >= 0).toArray();
        if (rows.length > 0) {
            // Selecting a thousand rows one by one takes seconds.
            tree.getSelectionModel().selectIndices(rows[0], rows);
            tree.getSelectionModel().select(rows[rows.length - 1]);
        }
        selection.primary().map(items::get).ifPresent(item -> tree.scrollTo(Math.max(0, tree.getRow(item) - 3)));
        following = false;
    }

    /// tree -> selection
    private void lead() {
        if (!following) {
            following = true;
            List<ElementId> ids = tree.getSelectionModel().getSelectedItems().stream()
                    .flatMap(item -> item != null && item.getValue() instanceof Outline.Item(ElementId id) ? List.of(id).stream() : List.<ElementId>of().stream())
                    .toList();
            selection.set(ids);
            requests.reveal().accept(ids);
            if (word().isEmpty()) {
                requests.seek().accept(tree.getSelectionModel().getSelectedItems().stream()
                        .flatMap(item -> item != null && item.getValue() instanceof Outline.Tally(Kind _, List<ElementId> all) ? all.stream() : Stream.empty()).toList());
            }
            following = false;
        }
    }

    private void showFindings() {
        Map<ElementId, Severity> found = new HashMap<>();
        Topology topology = session.design().topology();
        check.value().map(CheckResult::findings).orElse(List.of()).forEach(finding ->
                finding.subjects().stream().flatMap(id -> topology.find(id).stream()).forEach(element -> found.merge(Outline.lineOf(element, topology), finding.severity(), (one, other) -> one.compareTo(other) < 0 ? one : other)));
        found.values().removeIf(severity -> severity == Severity.INFO);
        if (!found.equals(worst)) {
            worst = found;
            showCells();
        }
    }

    private final class LineCell extends TreeCell<Outline.Line> {

        /// a summary that is cut to less says nothing
        private static final double TELLING = 110;
        /// the cell narrows its line to the room that it has
        private static final double WIDER_THAN_ANY_PANEL = 4000;

        /// what its content says; most edits change none of the lines in sight, and new nodes are dear to style
        private List<Object> shown = List.of();

        private void show(String name, String summary, Optional<Kind> kind, Optional<Severity> severity) {
            List<Object> wanted = List.of(name, summary, kind, severity);
            if (wanted.equals(shown)) {
                return;
            }
            shown = wanted;
            Label title = ShortNames.in(new Label(name), this::siblings);
            Label words = new Label(summary);
            words.setMinWidth(0);
            words.setPrefWidth(0);
            words.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(words, Priority.ALWAYS);
            words.getStyleClass().add("muted");
            words.widthProperty().subscribe(width -> words.setVisible(width.doubleValue() >= TELLING
                    || width.doubleValue() >= ShortNames.width(summary, words.getFont())));
            HBox line = new HBox(4, kind.map(each -> Kinds.icon(each, 16)).orElseGet(() -> new FontIcon("mdi2t-tune")));
            severity.map(each -> Severities.icon(each, 14)).ifPresent(icon -> {
                pendingFindings.dim(icon);
                line.getChildren().add(icon);
            });
            line.getStyleClass().add("outline-line");
            line.getChildren().addAll(title, words);
            line.setPrefWidth(WIDER_THAN_ANY_PANEL);
            Rows.show(this, line);
            setAccessibleText((name + " " + summary).strip());
            setTooltip(summary.isEmpty() ? null : new Tooltip(name + "\n" + summary));
        }

        private Abbreviations siblings() {
            List<String> names = new ArrayList<>();
            for (TreeItem<Outline.Line> item : Optional.ofNullable(getTreeItem()).map(TreeItem::getParent).stream()
                    .flatMap(parent -> parent.getChildren().stream()).toList()) {
                if (item.getValue() instanceof Outline.Item(ElementId id)) {
                    session.design().topology().find(id).map(Summary::title).ifPresent(names::add);
                }
            }
            return new Abbreviations(names);
        }

        /// A line is an id, whose element may have another name now.
        @Override
        protected boolean isItemChanged(Outline.@Nullable Line before, Outline.@Nullable Line now) {
            return true;
        }

        @Override
        protected void updateItem(Outline.@Nullable Line line, boolean empty) {
            super.updateItem(line, empty);
            setPrefWidth(0);
            show(line, empty);
        }

        private void show(Outline.@Nullable Line line, boolean empty) {
            setText(!empty && line instanceof Outline.Heading(String title) ? title : null);
            if (empty || line == null || line instanceof Outline.Heading
                    || line instanceof Outline.Item(ElementId id) && !session.design().topology().elements().contains(id)) {
                shown = List.of();
                setGraphic(null);
                setTooltip(null);
            }
            if (!empty && line != null) {
                switch (line) {
                    case Outline.Heading _ -> { }
                    case Outline.Whole(String title, int values) -> show(title, Count.of(values, "value"), Optional.empty(), Optional.empty());
                    case Outline.Tally(Kind kind, List<ElementId> ids) -> {
                        long errors = ids.stream().filter(id -> worst.get(id) == Severity.ERROR).count();
                        show(kind.term().counted(ids.size()), errors == 0 ? "" : Count.of(errors, "error"), Optional.of(kind), Optional.empty());
                    }
                    case Outline.Item(ElementId id) -> session.design().topology().find(id).ifPresent(element -> show(Summary.title(element), Summary.of(element),
                            Optional.of(Kinds.of(element, session.facts())), Optional.ofNullable(worst.get(id))));
                }
            }
        }
    }
}
