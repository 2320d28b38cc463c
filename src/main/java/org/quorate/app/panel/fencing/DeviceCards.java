package org.quorate.app.panel.fencing;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.fencing.FencingMethod;
import org.quorate.compose.fencing.FencingResult;
import org.quorate.compose.fencing.FencingResult.DeviceGroup;
import org.quorate.text.Count;

/// Summarises the fence devices of a setup, one card per method or rack.
final class DeviceCards extends VBox {

    private final Label count = Labels.of("", "muted");
    private final HBox cards = new HBox(10);

    DeviceCards() {
        super(8);
        getChildren().addAll(new HBox(14, Labels.of("Fence devices", "strong"), count), cards);
    }

    void show(FencingResult result) {
        long created = result.deviceTally().created();
        count.setText(created > 0 ? created + " will be created" : result.groups().isEmpty() ? "None" : "None will be created");
        cards.getChildren().setAll(result.groups().stream().map(DeviceCards::card).toList());
    }

    private static VBox card(DeviceGroup group) {
        boolean complete = group.nodes() == group.wanted();
        Label name = Labels.name(names(group.devices()), "strong");
        name.setGraphic(Icons.of("mdi2s-shield-outline", "kind-fence"));
        String nodes = complete ? Count.of(group.nodes(), "node") : group.nodes() + " of " + Count.of(group.wanted(), "node");
        Label covered = Labels.of(complete && group.method() == FencingMethod.IPMI && group.devices().size() == group.nodes()
                ? "IPMI, one per node"
                : (group.place().isEmpty() ? group.method().title() : group.place()) + ": " + nodes, complete ? "muted" : "incomplete");
        covered.setGraphic(complete ? Icons.of("mdi2c-check", "ok-icon") : Icons.of("mdi2a-alert", "warning-icon"));
        VBox card = new VBox(name, covered);
        card.getStyleClass().add("device-card");
        HBox.setHgrow(card, Priority.ALWAYS);
        Hints.on(card, group.devices().isEmpty() ? "Enter the missing values." : String.join(", ", group.devices()));
        return card;
    }

    /// `fence-pdu-a1, -a2`, or `fence-node1 and 7 more`
    private static String names(List<String> devices) {
        if (devices.size() != 2) {
            return devices.isEmpty() ? "No device yet"
                    : devices.getFirst() + (devices.size() > 2 ? " and " + (devices.size() - 1) + " more" : "");
        }
        int last = devices.getLast().lastIndexOf('-');
        boolean shared = last > "fence".length() && devices.getFirst().startsWith(devices.getLast().substring(0, last + 1));
        return devices.getFirst() + ", " + devices.getLast().substring(shared ? last : 0);
    }
}
