package org.quorate.app.welcome;

import atlantafx.base.controls.Spacer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.TilePane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.KeyNames;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Copied;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.control.StartButton;
import org.quorate.app.widget.theme.Theme;
import org.quorate.designfile.DesignText;

/// The page at the start: begin, open, import; recent designs with their pictures, and samples. A page in the window, not a dialog.
public final class WelcomePage extends ScrollPane {

    private static final int RECENT = 3;
    private static final double GAP = 20;
    private static final double LEFT = 340;
    /// the least width of a card, with its gap
    private static final double RECENT_CARD = 290;
    /// below it everything stands in one column
    private static final double TWO_COLUMNS = 900;
    private static final String ON_A_NODE = "cibadmin -Q > cib.xml\ncp /etc/corosync/corosync.conf .";

    private final Actions actions;
    private final Supplier<List<Path>> recent;
    private final Portraits portraits;
    private final ObservableValue<Theme> theme;
    private final Choices choices;
    private final VBox left;
    private final VBox right = new VBox();
    private final HBox footer;
    private final TilePane recentCards = tiles();
    private final VBox samples = new VBox();
    private final HBox recentHead = recentHead();

    /// What the page can start besides commands.
    ///
    /// @param open   opens a file
    /// @param begin  begins with a copy of a sample
    /// @param find   asks where a recent file is now that is not there any more
    /// @param forget takes files out of the list of recent ones
    public record Choices(Consumer<Path> open, Consumer<DesignText.Parsed> begin, Consumer<Path> find, Consumer<List<Path>> forget) {
    }

    public WelcomePage(Actions actions, Supplier<List<Path>> recent, Portraits portraits, ObservableValue<Theme> theme, Choices choices) {
        this.actions = actions;
        this.recent = recent;
        this.portraits = portraits;
        this.theme = theme;
        footer = footer(actions);
        this.choices = choices;
        setId("welcome");
        getStyleClass().add("welcome");
        setFitToWidth(true);
        left = new VBox(brand(), start(Command.NEW, "from a template, or empty", true),
                start(Command.OPEN, "open a design file", false), importing());
        left.getStyleClass().add("welcome-column");
        left.setMinWidth(LEFT);
        left.setMaxWidth(LEFT);
        right.getStyleClass().add("welcome-column");
        GridPane.setHgrow(right, Priority.ALWAYS);
        samples.getStyleClass().add("welcome-column");
        samples.getChildren().add(Labels.of("Samples", "welcome-section"));
        for (Sample sample : Sample.values()) {
            samples.getChildren().add(sample.button(choices.begin()));
        }
        GridPane page = new GridPane();
        page.getStyleClass().add("welcome-page");
        page.add(left, 0, 0);
        page.add(right, 1, 0);
        setContent(page);
        widthProperty().subscribe(width -> {
            boolean narrow = width.doubleValue() < TWO_COLUMNS;
            GridPane.setConstraints(right, narrow ? 0 : 1, narrow ? 1 : 0);
        });
        right.widthProperty().subscribe(width -> columns(recentCards, width.doubleValue(), RECENT_CARD, RECENT));
        refresh();
    }

    /// Puts something below what begins a design.
    public void add(Node more) {
        left.getChildren().add(more);
    }

    /// Lists the recent files anew.
    public void refresh() {
        List<Path> files = recent.get();
        recentCards.getChildren().setAll(files.stream().limit(RECENT).map(this::card).toList());
        right.getChildren().clear();
        if (!files.isEmpty()) {
            right.getChildren().addAll(recentHead, recentCards);
        }
        right.getChildren().addAll(samples, footer);
    }

    private Node card(Path file) {
        return new RecentCard(file, portraits.find(file), theme, () -> choices.open().accept(file), () -> choices.find().accept(file), () -> forget(List.of(file)));
    }

    private void forget(List<Path> files) {
        choices.forget().accept(files);
        refresh();
    }

    private static TilePane tiles() {
        TilePane tiles = new TilePane(GAP, GAP);
        tiles.setTileAlignment(Pos.TOP_LEFT);
        return tiles;
    }

    private static void columns(TilePane tiles, double width, double least, int most) {
        int count = Math.clamp((long) ((width + GAP) / least), 1, most);
        tiles.setPrefColumns(count);
        tiles.setPrefTileWidth(Math.max(1, Math.floor((width - (count - 1) * GAP - 1) / count)));
    }

    private static HBox brand() {
        VBox words = new VBox(Labels.of("Quorate", "welcome-heading"), Labels.of("Design Pacemaker clusters", "muted"));
        HBox brand = new HBox(Icons.of("mdi2s-server-network", "brand-icon"), words);
        brand.getStyleClass().add("brand");
        return brand;
    }

    private Button start(Command command, String line, boolean first) {
        Button button = new StartButton(new FontIcon(command.icon().orElseThrow()), command.text(), line,
                Labels.of(actions.get(command).keyText(), "start-detail"), () -> actions.run(command));
        button.setId("welcome-" + command.id());
        button.setAccessibleText(command.text() + ", " + line);
        if (first) {
            button.getStyleClass().add("accent");
        }
        return button;
    }

    /// What to do on the cluster, and where its files go.
    private VBox importing() {
        Button copy = Buttons.icon("copy-commands", "mdi2c-content-copy", "Copy the commands", () -> Copied.text(ON_A_NODE));
        HBox commands = new HBox(Labels.of(ON_A_NODE, "mono"), new Spacer(), copy);
        commands.getStyleClass().add("welcome-commands");
        Label drop = Labels.of("Drop both files here", "strong");
        drop.setGraphic(new FontIcon("mdi2t-tray-arrow-down"));
        VBox target = new VBox(drop, Labels.of("or a support archive, or paste a cluster (%s)".formatted(KeyNames.of(Command.PASTE)), "muted"));
        target.getStyleClass().add("welcome-drop");
        Button choose = start(Command.IMPORT, "a cluster or a spreadsheet", false);
        choose.getStyleClass().add("flat");
        VBox box = new VBox(choose, Labels.of("Run on any cluster node:", "muted"), commands, target);
        box.getStyleClass().add("welcome-import");
        return box;
    }

    private HBox recentHead() {
        Hyperlink clear = new Hyperlink("Clear list");
        clear.setId("clear-recent");
        clear.setOnAction(_ -> forget(recent.get()));
        HBox head = new HBox(Labels.of("Recent", "welcome-section"), new Spacer(), clear);
        head.setAlignment(Pos.BOTTOM_LEFT);
        return head;
    }

    private static HBox footer(Actions actions) {
        HBox footer = new HBox(8, Labels.of("Quorate needs no cluster and no network connection.", "muted"), new Spacer());
        Map<Command, String> themes = new LinkedHashMap<>();
        themes.put(Command.THEME_LIGHT, "Light");
        themes.put(Command.THEME_DARK, "Dark");
        themes.put(Command.THEME_HIGH_CONTRAST, "High contrast");
        themes.forEach((command, word) -> {
            Hyperlink link = new Hyperlink(word);
            link.setOnAction(_ -> actions.run(command));
            actions.get(command).onProperty().subscribe(on -> link.pseudoClassStateChanged(PseudoClass.getPseudoClass("chosen"), on));
            footer.getChildren().add(link);
        });
        footer.getStyleClass().add("welcome-footer");
        return footer;
    }
}
