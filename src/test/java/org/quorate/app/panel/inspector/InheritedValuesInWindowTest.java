package org.quorate.app.panel.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.panel.inspector.editor.FormContexts;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.designfile.DesignText;
import org.quorate.model.Design;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Value;
import org.testfx.framework.junit5.ApplicationExtension;

/// The inspector shows what a resource inherits or shares, and changes only that resource.
@ExtendWith(ApplicationExtension.class)
class InheritedValuesInWindowTest {

    private static final Design DESIGN = DesignText.draft("""
            quorate: 9
            cluster:
              resourceDefaults: {resource-stickiness: 100}
              resources:
                - template: base
                  agent: ocf:pacemaker:remote
                  parameters: {reconnect_interval: 300s}
                  operations: [{name: monitor, interval: 30s}]
                - {primitive: edge, from: base, meta: {resource-stickiness: 5}}
                - {primitive: owner, agent: 'ocf:heartbeat:IPaddr2', parameters: [{id: shared, values: {nic: bond1}}]}
                - {primitive: user, agent: 'ocf:heartbeat:IPaddr2', parameters: [{values: {ip: 10.0.0.82}}, {sameAs: shared}]}
            """).rest().orElseThrow().design();

    private static Primitive stored(String name) {
        return DESIGN.topology().named(Primitive.class, name).orElseThrow();
    }

    private static Primitive resolved(Design design, String name) {
        return new Resolution(design.topology()).topology().named(Primitive.class, name).orElseThrow();
    }

    private static Design edited(String name, UnaryOperator<Primitive> change) {
        return ElementEdits.of(new Forms().of(Primitive.class), List.of(stored(name)), change, DESIGN).apply(DESIGN);
    }

    private static Primitive withNic(Primitive primitive) {
        return primitive.withInstanceAttributes(NvSet.with(primitive.instanceAttributes(), "nic", Optional.of(Value.of("eth9"))));
    }

    private static String prompt(String resource, String parameter) {
        VBox root = new VBox();
        Frames.after(() -> {
            Editor<Primitive> editor = RecordEditor.of(new Forms().of(Primitive.class)).create(FormContexts.of(DESIGN::topology), _ -> {});
            editor.show(stored(resource));
            root.getChildren().add(editor.node());
            new Scene(root).getRoot().applyCss();
            root.lookupAll(".section").forEach(section -> ((FoldingSection) section).fold(false));
        });
        return ((TextField) root.lookup("#parameter-" + parameter).lookup(".text-input")).getPromptText();
    }

    @Test
    void anEmptyFieldShowsTheEffectiveValueAndItsSource() {
        assertThat(prompt("edge", "reconnect_interval")).isEqualTo("300s (template base)");
        assertThat(prompt("edge", "resource-stickiness")).isEqualTo("100 (resource defaults)");
        assertThat(prompt("user", "nic")).isEqualTo("bond1 (shared set shared)");
    }

    @Test
    void aValueOfASharedSetChangesForOneResource() {
        Design ofOwner = edited("owner", InheritedValuesInWindowTest::withNic);
        Design ofUser = edited("user", InheritedValuesInWindowTest::withNic);

        assertThat(resolved(ofOwner, "owner").parameter("nic")).contains("eth9");
        assertThat(resolved(ofOwner, "user").parameter("nic")).contains("bond1");
        assertThat(resolved(ofUser, "owner").parameter("nic")).contains("bond1");
        assertThat(resolved(ofUser, "user").parameter("nic")).contains("eth9");
    }

    @Test
    void anAddedMonitorKeepsThatOfTheTemplate() {
        Operation added = Operation.of("monitor", "10s", Map.of());

        Design after = edited("edge", shown -> shown
                .withOperationSet(shown.operationSet().withList(Stream.concat(shown.operations().stream(), Stream.of(added)).toList())));

        assertThat(resolved(after, "edge").operations()).extracting(Operation::interval).containsExactly("30s", "10s");
    }

    @Test
    void anotherEditCopiesNothingFromTheTemplate() {
        assertThat(edited("edge", InheritedValuesInWindowTest::withNic).topology().named(Primitive.class, "edge"))
                .contains(withNic(stored("edge")));
    }
}
