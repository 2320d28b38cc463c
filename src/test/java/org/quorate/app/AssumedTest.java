package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.app.action.Command;
import org.quorate.compose.addresses.UnitAddresses;
import org.quorate.compose.naming.Naming;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Remedy;

@ExtendWith(WindowExtension.class)
class AssumedTest {

    /// Notes of earlier tests may still be shown.
    private static List<String> said(TestWindow window, String about) {
        return window.lookup((Label label) -> String.valueOf(label.getText()).contains(about)).queryAllAs(Label.class).stream()
                .map(Label::getText).toList();
    }

    @Test
    void onlyTheEditThatAssumesSaysSoAndOnce(TestWindow window) throws Exception {
        window.run(Command.INSERT_QUORUM_DEVICE);
        ElementId device = window.design().topology().quorumDevice().orElseThrow().id();
        Edit assuming = Naming.alone(window.design(), device, "witness").choices().getFirst().edit();
        window.commit(Edit.of("Enter the same value", assuming::apply));
        assertThat(said(window, "qnetd host: witness")).isEmpty();
        window.run(Command.UNDO);
        window.commit(assuming);
        assertThat(said(window, "qnetd host: witness"))
                .containsExactly("Assumed qnetd host: witness. You can change this in the inspector.");
        window.run(Command.UNDO);
        window.run(Command.REDO);
        assertThat(said(window, "qnetd host: witness")).doesNotHaveDuplicates();
    }

    @Test
    void aRemedysQuorumDeviceHasAnAssumedHost(TestWindow window) throws Exception {
        window.open(Designs.cluster().hosts(2).design());
        Edit remedy = Edit.put("Add a quorum device", Designs.cluster().qdevice("ffsplit").design().topology().quorumDevice().orElseThrow())
                .assuming(List.of(Assumed.quorumHost("qnetd")));

        window.commit(Remedy.both(remedy, Remedy.setProperty("no-quorum-policy", "stop")));

        assertThat(said(window, "qnetd host: qnetd.")).hasSize(1);
    }

    @Test
    void aQuorumDevicesNewNameIsOnlyAssumedToBeItsHosts(TestWindow window) throws Exception {
        window.run(Command.INSERT_QUORUM_DEVICE);
        assertThat(said(window, "Assumed qnetd host: qnetd1.")).isNotEmpty();
        ElementId device = window.design().topology().quorumDevice().orElseThrow().id();
        window.commit(UnitAddresses.keptTogether(Naming.alone(window.design(), device, "judge").choices().getFirst().edit()));
        assertThat(said(window, "qnetd host: judge"))
                .containsExactly("Assumed qnetd host: judge. You can change this in the inspector.");
    }
}
