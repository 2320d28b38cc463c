package org.quorate.app.welcome;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.HPos;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.app.widget.control.ChoiceWords;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.plan.Infrastructure;
import org.quorate.compose.plan.Plan;
import org.quorate.template.Parameter;

/// The questions of a [Plan], with likely answers.
final class PlanForm extends GridPane {

    private static final double QUESTION = 160;
    private static final double FIELD = 130;
    private static final double ADDRESS = 180;
    private static final double ROW = 28;
    private static final int RACKS = 3;

    private final List<ObservableValue<?>> answers = new ArrayList<>();
    private final TextField name = text("name", "Cluster name", "cluster1");
    private final Spinner<Integer> sites = count(new Parameter("sites", "Sites", 0, 0, 8));
    private final Spinner<Integer> racks = count(new Parameter("racks", "Racks", RACKS, 0, 16));
    private final Spinner<Integer> feeds = count(new Parameter("feeds", "Power feeds", 2, 0, 2));
    private final Spinner<Integer> nodes = count(new Parameter("nodes", "Cluster nodes", 3, 1, 32));
    private final Spinner<Integer> remotes = count(new Parameter("remotes", "Remote nodes", 0, 0, 64));
    private final Spinner<Integer> guests = count(new Parameter("guests", "Guest nodes", 0, 0, 64));
    private final TextField firstNode = text("first-node", "First address of the cluster nodes", "10.0.0.11");
    private final TextField secondLink = text("second-link", "First address on the second Corosync link", "10.0.1.11");
    private final TextField firstRemote = text("first-remote", "First address of the remote nodes", "10.0.0.61");
    private final TextField firstGuest = text("first-guest", "First address of the guest nodes", "10.0.0.101");
    private final TextField floating = text("floating", "Floating IP address", "10.0.0.200");
    private final TextField firstController = text("first-controller", "First BMC address", "10.0.9.11");
    private final TextField user = text("user", "BMC user", "fencing");
    private final TextField arbiterHost = text("quorum-host", "qnetd host", "qnetd1");
    private final ComboBox<Optional<Plan.Service>> service = new ComboBox<>();
    private final CheckBox linked = box("linked", "Second Corosync link", true);
    private final CheckBox floats = box("floats", "Floating IP address", false);
    private final CheckBox controllers = box("controllers", "BMC fencing (IPMI)", true);
    private final CheckBox watchdogs = box("watchdogs", "Watchdog fencing (SBD)", true);
    private final CheckBox arbiter = box("quorum-device", "Quorum device", false);
    private final Label needed = Labels.of("", "strong");
    private final Label unsafe = Labels.of("requires a quorum device", "muted");
    private boolean arbiterChosen;
    private int proposedRacks = RACKS;
    /// how the last whole address of the first cluster node began
    private Optional<Subnet> network = Optional.empty();

    PlanForm() {
        super(12, 8);
        getColumnConstraints().setAll(new ColumnConstraints(QUESTION), new ColumnConstraints(FIELD), new ColumnConstraints(ADDRESS));
        service.setId("plan-service");
        service.getItems().add(Optional.empty());
        Stream.of(Plan.Service.values()).map(Optional::of).forEach(service.getItems()::add);
        service.setConverter(new ChoiceWords<>(chosen -> chosen.map(Plan.Service::title).orElse("None")));
        service.getSelectionModel().selectFirst();
        service.setMaxWidth(Double.MAX_VALUE);
        service.addEventFilter(KeyEvent.KEY_TYPED, typed -> nextService(typed.getCharacter()));
        answers.add(service.valueProperty());
        row("Name", name);
        row("Sites", sites, Labels.of("rooms or data centres", "muted"));
        row("Racks", racks);
        row("Power feeds", feeds, Labels.of("each with a PDU in every rack", "muted"));
        row("Cluster nodes", nodes, from(firstNode));
        row("Remote nodes", remotes, from(firstRemote));
        row("Guest nodes", guests, from(firstGuest));
        Label runs = row("Service", service);
        setColumnSpan(service, 2);
        guests.valueProperty().subscribe(count -> runs.setText(count == 0 ? "Service" : "Service in each guest"));
        service.valueProperty()
                .subscribe(chosen -> floats.setText("Floating IP address" + (chosen.isEmpty() ? "" : " for the first service")));
        setHalignment(floating, HPos.RIGHT);
        option(floats, floating);
        option(linked, from(secondLink));
        option(controllers, from(firstController));
        detail("BMC user", user, controllers);
        Map.of(floats, floating, linked, secondLink, controllers, firstController)
                .forEach((box, field) -> field.disableProperty().bind(box.selectedProperty().not()));
        option(watchdogs, unsafe);
        option(arbiter, needed);
        detail("qnetd host (name or address)", arbiterHost, arbiter);
        feeds.disableProperty().bind(racks.valueProperty().isEqualTo(0));
        firstRemote.disableProperty().bind(remotes.valueProperty().isEqualTo(0));
        firstGuest.disableProperty().bind(guests.valueProperty().isEqualTo(0));
        unsafe.visibleProperty().bind(arbiter.selectedProperty().not().and(Bindings.createBooleanBinding(
                () -> nodes.getValue() < 3 || nodes.getValue() % 2 == 0, nodes.valueProperty())));
        watchdogs.disableProperty().bind(unsafe.visibleProperty());
        firstNode.textProperty().subscribe(this::followNetwork);
        arbiter.setOnAction(_ -> arbiterChosen = true);
        arbiter.selectedProperty().subscribe(isTicked -> needed.setText(isTicked ? "added to keep quorum" : "needed to keep quorum"));
        sites.valueProperty().subscribe(this::proposeRacks);
        Stream.of(sites, racks, nodes).forEach(count -> count.valueProperty().subscribe(_ -> proposeArbiter()));
    }

    /// The addresses that were in the network of the cluster nodes stay in it.
    private void followNetwork(String first) {
        IpAddress.parseV4(first.strip()).map(IpAddress::usualSubnet).ifPresent(next -> {
            for (TextField field : List.of(firstRemote, firstGuest, floating)) {
                network.flatMap(old -> IpAddress.parseV4(field.getText()).filter(old::contains).map(old::hostNumber))
                        .flatMap(next::host).ifPresent(moved -> field.setText(moved.toString()));
            }
            network = Optional.of(next);
        });
    }

    /// A letter leads to the next service that begins with it.
    private void nextService(String letter) {
        List<Optional<Plan.Service>> all = new ArrayList<>(service.getItems());
        Collections.rotate(all, -1 - all.indexOf(service.getValue()));
        all.stream().filter(each -> !letter.isBlank() && service.getConverter().toString(each).regionMatches(true, 0, letter, 0, 1))
                .findFirst()
                .ifPresent(service::setValue);
    }

    /// Several sites have one rack each, unless the user has entered another number.
    private void proposeRacks(int siteCount) {
        if (racks.getValue() == proposedRacks) {
            proposedRacks = siteCount > 1 ? siteCount : RACKS;
            racks.getValueFactory().setValue(proposedRacks);
        }
    }

    /// Until somebody has said otherwise, there is a quorum device where the numbers need one.
    private void proposeArbiter() {
        needed.setVisible(Stream.of(sites, racks).anyMatch(places -> Plan.needsQuorumDevice(places.getValue(), nodes.getValue())));
        if (!arbiterChosen) {
            arbiter.setSelected(needed.isVisible());
        }
    }

    /// Runs after each change of an answer.
    void listen(Runnable changed) {
        answers.forEach(answer -> answer.subscribe((_, _) -> changed.run()));
    }

    ObservableValue<Integer> sites() {
        return sites.valueProperty();
    }

    ObservableValue<Boolean> hasQuorumDevice() {
        return arbiter.selectedProperty();
    }

    Plan plan(Infrastructure infrastructure) {
        return new Plan(name.getText(), sites.getValue(), racks.getValue(), feeds.getValue(), machines(nodes, firstNode),
                wanted(linked, secondLink),
                machines(remotes, firstRemote), machines(guests, firstGuest), service.getValue(), wanted(floats, floating),
                wanted(controllers, firstController), user.getText(), watchdogs.isSelected(), wanted(arbiter, arbiterHost), infrastructure);
    }

    private static Plan.Machines machines(Spinner<Integer> count, TextField first) {
        return new Plan.Machines(count.getValue(), first.getText().strip());
    }

    private static Optional<String> wanted(CheckBox box, TextField field) {
        return Optional.of(field.getText().strip()).filter(_ -> box.isSelected());
    }

    private Label row(String question, Node... fields) {
        Label label = new Label(question);
        label.setLabelFor(fields[0]);
        int row = getRowCount();
        addRow(row, label);
        addRow(row, fields);
        return label;
    }

    private void option(CheckBox box, Node beside) {
        int row = getRowCount();
        add(box, 0, row, 2, 1);
        add(beside, 2, row);
        box.setMinHeight(ROW);
    }

    /// What is asked only where a box is ticked.
    private void detail(String question, TextField field, CheckBox box) {
        Label label = new Label(question);
        label.setLabelFor(field);
        label.setPadding(new Insets(0, 0, 0, 24));
        Stream.of(label, field).forEach(each -> each.disableProperty().bind(box.selectedProperty().not()));
        int row = getRowCount();
        add(label, 0, row, 2, 1);
        add(field, 2, row);
        setHalignment(field, HPos.RIGHT);
    }

    private static HBox from(TextField field) {
        Label word = Labels.of("from", "muted");
        word.disableProperty().bind(field.disabledProperty());
        HBox both = new HBox(8, word, field);
        both.setAlignment(Pos.CENTER_RIGHT);
        return both;
    }

    private TextField text(String id, String says, String likely) {
        TextField field = new TextField(likely);
        field.setId("plan-" + id);
        field.setAccessibleText(says);
        field.setPrefWidth(FIELD);
        field.setMaxWidth(FIELD);
        answers.add(field.textProperty());
        return field;
    }

    private Spinner<Integer> count(Parameter parameter) {
        Spinner<Integer> spinner = CountField.of(parameter);
        spinner.getStyleClass().add(Spinner.STYLE_CLASS_SPLIT_ARROWS_HORIZONTAL);
        spinner.setAccessibleText(parameter.description());
        spinner.setPrefWidth(FIELD);
        answers.add(spinner.valueProperty());
        return spinner;
    }

    private CheckBox box(String id, String says, boolean likely) {
        CheckBox box = new CheckBox(says);
        box.setId("plan-" + id);
        box.setSelected(likely);
        box.setMinWidth(USE_PREF_SIZE);
        answers.add(box.selectedProperty());
        return box;
    }
}
