package org.quorate.app.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.control.ComboBox;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.compose.drop.Room;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// A new subnet, a deletion and a change of role in the window.
@ExtendWith(WindowExtension.class)
class ChangeOfMindTest {

    private static Design open(TestWindow window) throws Exception {
        window.open(TestWindow.read(Path.of("src/test/resources/cases/meeting/two-racks.yaml")));
        return window.design();
    }

    private static void convertToManagedVm(TestWindow window) throws Exception {
        window.select(ElementId.of("guest1"));
        window.settle();
        MenuButton role = window.lookup("#field-role").query();
        Frames.after(role.getItems().filtered(item -> item.getText().equals("Managed VM")).getFirst()::fire);
    }

    @Test
    void aNewSubnetIsOneStepOrRefusedBesideItsField(TestWindow window) throws Exception {
        Design before = open(window);
        window.select(ElementId.of("ring0"));
        window.settle();
        TextField subnet = window.lookup("#field-subnet .text-field").query();

        window.enter(subnet, "172.20.5.0/26");
        assertThat(window.design()).isSameAs(before);
        assertThat(window.labels("#inspector .label")).anyMatch(text -> text.startsWith("172.20.5.0/26 is too small"));

        window.enter(subnet, "172.20.5.0/24");
        assertThat(DesignText.print(window.design(), Comments.NONE))
                .isEqualTo(DesignText.print(before, Comments.NONE).replace("10.0.0.", "172.20.5."));
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(before);

        window.commit(Edit.put("", Components.with(Room.get(before, Network.class, "ring0"), "subnet", Optional.of("172.20.5.0/26"))));
        assertThat(window.design()).as("any other editor is refused too").isSameAs(before);
        assertThat(window.labels(".note .label")).anyMatch(text -> text.startsWith("Nothing was changed. 172.20.5.0/26 is too small"));
    }

    @Test
    void aNewRoleAsksAboutTheServiceAndIsOneStep(TestWindow window) throws Exception {
        Design before = open(window);
        convertToManagedVm(window);
        assertThat(window.design()).isSameAs(before);
        assertThat(window.labels("#role-result")).containsExactly("No role was changed.");

        window.dialogs().willFill(form -> ((ComboBox<?>) form.lookup("#impact-destination")).getSelectionModel().select(1));
        window.dialogs().willAnswer("Move timetable");
        convertToManagedVm(window);
        assertThat(window.labels("#role-result")).singleElement().asString().contains("now a managed VM", "timetable moves to node1.");
        assertThat(window.session().steps()).containsExactly("Convert guest1 to managed VM");
    }

    @Test
    void twoRemoteHostsBecomeGuestsInOneStep(TestWindow window) throws Exception {
        window.open(TestWindow.read(Path.of("src/test/resources/cases/meeting/remote-to-guest.yaml")));
        Design before = window.design();
        window.select(Room.id(before, Host.class, "play1"));
        window.settle();
        window.select(Room.id(before, Host.class, "play1"), Room.id(before, Host.class, "play2"));
        window.settle();
        window.dialogs().willAgree();
        MenuButton role = window.lookup("#field-role").query();
        assertThat(window.lookup(".inspector-body").queryAllAs(Region.class)).as("hidden boxes that take clicks")
                .noneMatch(box -> !box.isManaged() && box.contains(1, 1));
        Frames.after(role.getItems().filtered(item -> item.getText().equals("Guest node")).getFirst()::fire);

        assertThat(window.session().steps()).containsExactly("Convert play1 and play2 to guest nodes");
        assertThat(window.labels("#role-result")).singleElement().asString().contains("play1 and play2 are now guest nodes",
                "no rack, cables, power supplies, BMC or watchdog", "playout stays on play1", "fence-play1");
        assertThat(Room.allowed(window.design(), "playout")).containsExactly("play1", "play2");
        window.run(Command.UNDO);
        assertThat(window.design()).isSameAs(before);
    }

    @Test
    void aRefusedRoleIsNotReportedAsChanged(TestWindow window) throws Exception {
        Design school = TestWindow.read(Path.of("src/test/resources/cases/meeting/two-racks.yaml"));
        Design beyondLimit = Changes.cluster(school, cluster -> Components.with(cluster, "resourceDefaults",
                NvSet.with(cluster.resourceDefaults(), "clone-max", Optional.of(Value.of("9999")))));
        Frames.after(() -> TestWindow.load(window.session(), beyondLimit));
        window.dialogs().willAgree();
        convertToManagedVm(window);

        assertThat(window.design()).isSameAs(beyondLimit);
        assertThat(window.labels("#role-result")).containsExactly("No role was changed.");
    }

    @Test
    void removingTheLastAllowedNodeAsksToo(TestWindow window) throws Exception {
        window.select(Room.id(open(window), Primitive.class, "timetable"));
        window.settle();
        window.dialogs().willAgree();
        window.fire("#remove-constraint");

        assertThat(Room.allowed(window.design(), "timetable")).containsExactly("node1", "kvm-b", "node3");
    }

    @Test
    void aHostIsDeletedWithoutAQuestionAndASwitchWithOne(TestWindow window) throws Exception {
        open(window);
        window.select(ElementId.of("node3"));
        window.run(Command.DELETE);
        assertThat(window.dialogs().asked()).isEmpty();
        assertThat(window.labels("#deleted .label")).singleElement().asString().startsWith("node3 deleted. ").contains("guest3");

        window.select(ElementId.of("sw-1-2"));
        window.dialogs().willAnswer("Delete ports");
        window.run(Command.DELETE);
        assertThat(Room.get(window.design(), Host.class, "node1").ports()).hasSize(2);
        assertThat(window.session().steps()).containsExactly("Delete node3", "Delete sw-1-2");
    }
}
