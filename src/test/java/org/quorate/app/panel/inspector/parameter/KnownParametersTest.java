package org.quorate.app.panel.inspector.parameter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.agents.AgentCatalogue;
import org.quorate.agents.AgentMetadata;
import org.quorate.agents.Parameter;
import org.quorate.app.Frames;
import org.quorate.app.Stages;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.FormContexts;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.model.AgentName;
import org.quorate.model.Components;
import org.quorate.model.ElementId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/// The form of a primitive with what is known of its agent, driven as a user drives it.
@ExtendWith(ApplicationExtension.class)
class KnownParametersTest {

    private final List<Primitive> changes = new ArrayList<>();
    private final VBox root = new VBox();
    private Editor<Primitive> editor;
    private Primitive shown = primitive("ocf:heartbeat:Dummy");
    private AgentCatalogue catalogue = AgentCatalogue.bundled();

    @Start
    private void start(Stage stage) {
        FormContext context = FormContexts.of(() -> Topology.EMPTY, () -> catalogue);
        editor = RecordEditor.of(new Forms().of(Primitive.class)).create(context, change -> {
            shown = change.apply(shown);
            changes.add(shown);
            editor.show(shown);
        });
        root.getChildren().setAll(editor.node());
        Stages.show(stage, new Scene(root, 500, 900));
    }

    @Test
    void whatTheAgentNeedsIsAskedForAndMarked(FxRobot robot) {
        show(primitive("ocf:heartbeat:IPaddr2"));
        assertThat(field(robot, "ip").getPromptText()).isEqualTo("required");
        assertThat(robot.lookup(".field-label").queryAllAs(Label.class)).extracting(Label::getText).contains("Address");
        type(robot, "ip", "10.0.0.1");
        assertThat(changes.getLast().parameter("ip")).contains("10.0.0.1");
    }

    @Test
    void aSearchAddsWhatIsKnownWithItsDefaultAsPrompt(FxRobot robot) {
        show(primitive("ocf:heartbeat:IPaddr2"));
        add(robot, "field-instanceAttributes", "arp_count");
        assertThat(field(robot, "arp_count").getPromptText()).isEqualTo("5 (default)");
        type(robot, "arp_count", "many");
        assertThat(changes).isEmpty();
        assertThat(robot.lookup(".field-error").queryAs(Label.class).getText()).contains("whole number");
        type(robot, "arp_count", "3");
        assertThat(changes.getLast().parameter("arp_count")).contains("3");
    }

    @Test
    void aSecretIsNamedAndNeverShown(FxRobot robot) {
        show(with(primitive("stonith:fence_ipmilan"), Nv.of("ip", "10.0.0.9"), Nv.of("password", "hunter2")));
        assertThat(field(robot, "password").getText()).doesNotContain("hunter2").isNotEmpty();
        assertThat(robot.lookup(".text-input").queryAllAs(TextField.class)).extracting(TextField::getText).doesNotContain("hunter2");
        type(robot, "password", "bmc-password");
        assertThat(NvSet.names(changes.getLast().instanceAttributes(), "password")).isTrue();
        assertThat(changes.getLast().instanceAttributes().getFirst().pair("password").orElseThrow().value()).isEqualTo(new Value.Secret("bmc-password"));
    }

    @Test
    void aChoiceIsChosenAndAnEmptyFieldRemoves(FxRobot robot) {
        show(with(primitive("stonith:fence_ipmilan"), Nv.of("lanplus", "1"), Nv.of("ip", "10.0.0.9"), Nv.of("own", "x")));
        @SuppressWarnings("unchecked")
        ComboBox<Optional<Value>> lanplus = robot.lookup("#parameter-lanplus").queryAs(ComboBox.class);
        assertThat(lanplus.getValue()).contains(Value.of("1"));
        Frames.after(() -> lanplus.setValue(Optional.of(Value.of("true"))));
        assertThat(changes.getLast().parameter("lanplus")).contains("true");
        type(robot, "own", "");
        assertThat(changes.getLast().parameter("own")).isEmpty();
        assertThat(changes.getLast().parameter("ip")).contains("10.0.0.9");
    }

    @Test
    void metaAttributesAreKnownToo(FxRobot robot) {
        show(primitive("ocf:heartbeat:Dummy"));
        add(robot, "field-metaAttributes", "migration-threshold");
        type(robot, "migration-threshold", "3");
        assertThat(changes.getLast().meta("migration-threshold")).contains("3");
    }

    @Test
    void anAgentIsFoundByWhatItDoes(FxRobot robot) {
        show(primitive("ocf:heartbeat:Dummy"));
        Frames.after(() -> robot.lookup("#choose-agent").queryAs(Button.class).fire());
        Frames.after(() -> robot.lookup("#agent-search").queryAs(TextField.class).setText("web server nginx"));
        ListView<?> list = robot.lookup("#agent-list").queryAs(ListView.class);
        assertThat(list.getItems()).hasSize(1);
        robot.push(KeyCode.ENTER);
        Frames.pass();
        assertThat(changes.getLast().agent()).isEqualTo(AgentName.ocf("heartbeat", "nginx"));
    }

    @Test
    void aParameterIsFoundByItsNameFirstAndByWhatItDoes() {
        List<Parameter> known = KnownOptions.parameters(primitive("stonith:fence_ipmilan"), Topology.EMPTY, AgentCatalogue.bundled());
        assertThat(ParameterSearch.matching(known, "delay")).extracting(Parameter::name).startsWith("delay").contains("pcmk_delay_max");
        assertThat(ParameterSearch.matching(known, "longest random")).extracting(Parameter::name).containsExactly("pcmk_delay_max");
    }

    @Test
    void onlyOneNameOfAParameterIsRequired() {
        Primitive pdu = primitive("stonith:fence_apc_snmp");

        assertThat(required(pdu)).contains("ip").doesNotContain("ipaddr");
        assertThat(required(with(pdu, Nv.of("ipaddr", "10.0.0.9")))).doesNotContain("ip", "ipaddr");
    }

    private static List<String> required(Primitive primitive) {
        return KnownOptions.parameters(primitive, Topology.EMPTY, AgentCatalogue.bundled()).stream()
                .filter(Parameter::required).map(Parameter::name).toList();
    }

    @Test
    void typingAnInvalidValueMovesNoField(FxRobot robot) {
        show(with(primitive("stonith:fence_ipmilan"), Nv.of("ipport", "623")));
        TextField below = field(robot, "pcmk_delay_base");
        double place = below.localToScene(0, 0).getY();

        Frames.after(() -> {
            field(robot, "ipport").requestFocus();
            field(robot, "ipport").setText("62x");
        });

        assertThat(field(robot, "ipport").getPseudoClassStates()).contains(PseudoClass.getPseudoClass("refused"));
        assertThat(below.localToScene(0, 0).getY()).isEqualTo(place);
    }

    @Test
    void aFenceDeviceIsAskedForItsTargetAndItsAccess(FxRobot robot) {
        show(primitive("stonith:fence_ipmilan"));
        assertThat(robot.lookup(".section-heading").queryAllAs(Button.class)).extracting(Button::getText)
                .startsWith("General", "Targets", "Connection", "Behaviour").doesNotContain("Utilization");
        assertThat(field(robot, "pcmk_host_list").getPromptText()).isEqualTo("required");
        Frames.after(field(robot, "ip")::requestFocus);
        Frames.after(field(robot, "username")::requestFocus);
        assertThat(robot.lookup("#parameter-ip .field-error").queryAs(Label.class).getText()).isEqualTo("This value is required.");
    }

    @Test
    void aNarrowFormHasLabelsAboveAndShortFieldsInPairs(FxRobot robot) {
        show(with(primitive("stonith:fence_ipmilan"), Nv.of("ipport", "623"), Nv.of("power_wait", "2"), Nv.of("login_timeout", "5")));
        TextField ip = field(robot, "ip");
        assertThat(ip.localToScene(0, 0).getX()).isGreaterThan(118);
        Frames.after(() -> editor.node().setMaxWidth(236));
        assertThat(ip.localToScene(0, 0).getX()).isLessThan(10);
        assertThat(field(robot, "login_timeout").localToScene(0, 0).getY()).isEqualTo(field(robot, "power_wait").localToScene(0, 0).getY());
        assertThat(robot.lookup("#field-instanceAttributes .field-label").queryAllAs(Label.class))
                .allSatisfy(label -> assertThat(label.getWidth()).isGreaterThanOrEqualTo(Math.floor(label.prefWidth(-1))));
    }

    @Test
    void typingContinuesWhenTheDescriptionOfItsParameterChanges(FxRobot robot) {
        show(primitive("stonith:fence_ipmilan"));
        Frames.after(field(robot, "ip")::requestFocus);
        robot.write("10.0.", 0);
        AgentMetadata bundled = catalogue.find(shown.agent()).orElseThrow();
        catalogue = catalogue.with(Components.with(bundled, "parameters",
                bundled.parameters().stream().map(each -> Components.with(each, "unique", !each.unique())).toList()));
        show(shown);
        robot.write("0.7", 0).push(KeyCode.ENTER);
        Frames.pass();

        assertThat(shown.parameter("ip")).contains("10.0.0.7");
    }

    @Test
    void timesAndScoresAreJudged() {
        Parameter timeout = org.quorate.agents.OptionCatalogue.PRIMITIVE_META.find("failure-timeout").orElseThrow();
        assertThat(ParameterEditor.meaning(timeout)).contains("failures expire").contains("time").contains("default 0");
    }

    private static Primitive primitive(String agent) {
        return Primitive.of(ElementId.of("p"), "p", AgentName.parse(agent));
    }

    private static Primitive with(Primitive primitive, Nv... pairs) {
        return primitive.withInstanceAttributes(List.of(NvSet.of(pairs)));
    }

    private void show(Primitive primitive) {
        shown = primitive;
        Frames.after(() -> editor.show(primitive));
    }

    private static TextField field(FxRobot robot, String parameter) {
        return robot.lookup("#parameter-" + parameter + " .text-field").queryAs(TextField.class);
    }

    private static void add(FxRobot robot, String section, String name) {
        Frames.after(() -> robot.lookup(".section").queryAll().forEach(FoldingSection::attachBodies));
        Frames.after(() -> FoldingSection.reveal(robot.lookup("#" + section).query()));
        Frames.after(robot.lookup("#" + section + " .add-row").queryAs(Button.class)::fire);
        Frames.after(() -> robot.lookup("#" + section + " .parameter-search").queryAs(TextField.class).setText(name));
        robot.push(KeyCode.ENTER);
        Frames.pass();
    }

    private static void type(FxRobot robot, String parameter, String text) {
        TextField field = field(robot, parameter);
        Frames.after(() -> {
            field.requestFocus();
            field.setText(text);
        });
        robot.push(KeyCode.ENTER);
        Frames.pass();
    }
}
