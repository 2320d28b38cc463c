package org.quorate.app.panel.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.Designs;
import org.quorate.EveryKind;
import org.quorate.agents.AdvisedOperations;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.model.AclRole;
import org.quorate.model.AgentName;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.CibRule;
import org.quorate.model.ColocationSetConstraint;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Operations;
import org.quorate.model.Primitive;
import org.quorate.model.TicketConstraint;
import org.quorate.model.edit.Edit;

/// The rarer parts of a CIB, edited in the real inspector.
@ExtendWith(WindowExtension.class)
class CibEditingTest {

    private static final String PASSWORD = "hunter2";

    private TestWindow window;

    @BeforeEach
    void show(TestWindow shown) {
        window = shown;
        window.commit(Edit.of("Begin", _ -> EveryKind.design()));
    }

    @Test
    void everyPartHasAForm() {
        for (Element element : window.design().topology().elements()) {
            select(element.id().value());
            assertThat(inspector().lookup("#field-name")).as(element.name()).isNotNull();
        }
    }

    @Test
    void aContainersOptionsAreFields() {
        select("httpd-bundle");
        type("#option-replicas", "5");
        assertThat(bundle().container().options()).containsExactly(Map.entry("image", "pcmk:http"), Map.entry("replicas", "5"));
        assertThat(bundle().replicas()).isEqualTo(5);
        type("#option-run-command", "/bin/run");
        type("#option-replicas", "");
        assertThat(bundle().container().options()).containsExactly(Map.entry("image", "pcmk:http"), Map.entry("run-command", "/bin/run"));
        undo();
        assertThat(bundle().replicas()).isEqualTo(5);
        type("#field-ports #field-internalPort", "8080");
        assertThat(bundle().network().orElseThrow().ports().getFirst().internalPort()).contains("8080");
        type("#field-mappings #field-targetDir", "/www");
        assertThat(bundle().storage().orElseThrow().mappings().getFirst().targetDir()).contains("/www");
    }

    @Test
    void aRuleIsALineThatUnfoldsToItsConditions() {
        select("office");
        assertThat(lines()).contains("score INFINITY where #kind is cluster and Mon–Fri, hours 9–16");
        unfold("score INFINITY");
        unfold("Mon–Fri");
        type("#option-weekdays", "6-7");
        assertThat(lines()).contains("Sat–Sun, hours 9–16", "score INFINITY where #kind is cluster and Sat–Sun, hours 9–16");
        type("#field-rules #field-score", "-INFINITY");
        assertThat(rule().score()).contains("-INFINITY");
        assertThat(((CibRule.DateExpression) rule().expressions().get(1)).spec().orElseThrow().parts()).containsEntry("weekdays", "6-7");
        press("Add condition");
        assertThat(rule().expressions()).hasSize(3);
        undo();
        undo();
        undo();
        assertThat(lines()).contains("score INFINITY where #kind is cluster and Mon–Fri, hours 9–16");
    }

    @Test
    void setsOfResourcesAreChangedMemberByMember() {
        select("together");
        assertThat(lines()).containsExactly("web, db", "ip, app · sequential false");
        unfold("web, db");
        type("#option-role", "Promoted");
        type("#field-resources .text-field", "front");
        assertThat(colocation().sets().getFirst().resources()).containsExactly("front", "db");
        assertThat(colocation().sets().getFirst().options()).containsExactly(Map.entry("role", "Promoted"));
        press("Add resource set");
        assertThat(colocation().sets()).hasSize(3);
    }

    @Test
    void aTicketCanBeNeededBySets() {
        select("ticket");
        type("#field-ticket", "siteB");
        type("#field-subject #field-role", "Promoted");
        TicketConstraint ticket = element("ticket", TicketConstraint.class);
        assertThat(ticket.ticket()).isEqualTo("siteB");
        assertThat(ticket.subject()).isEqualTo(new TicketConstraint.Named("db", Optional.of("Promoted")));
    }

    @Test
    void accessAndAlertsAreEdited() {
        select("acl-role.look");
        assertThat(lines()).containsExactly("read /cib", "deny //nvpair");
        unfold("deny");
        type("#field-permissions #field-xpath", "//nvpair[@name='password']");
        assertThat(element("acl-role.look", AclRole.class).permissions().get(1).xpath()).contains("//nvpair[@name='password']");
        select("alert.mail");
        type("#field-recipients #field-value", "duty@example.com");
        press("Add event filter");
        Frames.after(() -> inspector().lookupAll(".check-box").stream().map(CheckBox.class::cast)
                .filter(box -> box.getText().equals("Alert on fencing events")).findFirst().orElseThrow().fire());
        Alert alert = element("alert.mail", Alert.class);
        assertThat(alert.recipients().getFirst().value()).isEqualTo("duty@example.com");
        assertThat(alert.select()).contains(new Alert.Select(true, false, true, Optional.empty()));
    }

    @Test
    void aPrimitiveTakesTheAgentOfItsTemplateAndKeepsItOnItsOwn() {
        select("web");
        press(inspector().lookupAll(".section-heading").stream().map(Button.class::cast)
                .filter(heading -> heading.getText().equals("Advanced"))
                .findFirst().orElseThrow());
        type("#field-template", "base");
        assertThat(element("web", Primitive.class).agent()).isEqualTo(AgentName.OF_TEMPLATE);
        type("#field-template", "");
        assertThat(element("web", Primitive.class).agent()).isEqualTo(AgentName.ocf("heartbeat", "apache"));
    }

    @Test
    void aPasswordInTheOpenIsNotShown() throws Exception {
        Primitive web = element("web", Primitive.class);
        window.commit(Edit.put("Plant", Components.with(web, "instanceAttributes",
                List.of(NvSet.of(Nv.of("user", "ann"), Nv.of("password", PASSWORD))))));
        select("web");
        assertThat(texts()).contains("ann").noneMatch(text -> text.contains(PASSWORD));
        select("cib.odd");
        assertThat(texts()).anyMatch(text -> text.contains("<odd id=\"odd\">")).noneMatch(text -> text.contains(PASSWORD));
        window.openPanel("outline");
        assertThat(texts()).noneMatch(text -> text.contains(PASSWORD));
        window.openPanel("export");
        Frames.until(() -> script().contains("••••••••"));
        assertThat(script()).contains("ann").doesNotContain(PASSWORD);
    }

    private String script() {
        return window.lookup("#script").queryAs(CodeArea.class).getText();
    }

    @Test
    void operationsThatNobodyTouchedFollowTheAgent() {
        AgentName first = AgentName.ocf("pacemaker", "Dummy");
        window.commit(Edit.put("Add", List.of(Primitive.of(Designs.id("fresh"), "fresh", first)
                .withOperationSet(Operations.of(AdvisedOperations.of(first))))));
        select("fresh");
        type("#field-agent", "ocf:heartbeat:pgsql");
        List<Operation> advised = AdvisedOperations.of(AgentName.ocf("heartbeat", "pgsql"));
        assertThat(element("fresh", Primitive.class).operations()).isEqualTo(advised);

        Operation mine = Operation.of("stop", "0s", Map.of("timeout", "600s"));
        window.commit(Edit.put("Change", List.of(element("fresh", Primitive.class).withOperationSet(Operations.of(List.of(mine))))));
        type("#field-agent", "ocf:heartbeat:mysql");
        assertThat(element("fresh", Primitive.class).operations()).containsExactly(mine);
    }

    @Test
    void fieldsSideBySideSayWhatTheyAre() {
        window.commit(Edit.put("Add", List.of(Primitive.of(Designs.id("fresh"), "fresh", AgentName.ocf("pacemaker", "Dummy"))
                .withOperationSet(Operations.of(List.of(Operation.of("monitor", "10s", Map.of())))))));
        select("fresh");
        assertThat(window.lookup("#field-operationSet .row-caption").queryAllAs(Label.class))
                .extracting(caption -> caption.getText() + " " + caption.getLabelFor().getId())
                .containsExactlyInAnyOrder("Operation field-name", "Interval field-interval", "Timeout field-options");
    }

    private void select(String id) {
        window.select(ElementId.of(id));
        Frames.after(() -> FoldingSection.attachBodies(inspector()));
    }

    private Node inspector() {
        return window.lookup("#inspector").query();
    }

    private void type(String selector, String text) {
        Node found = inspector().lookup(selector);
        TextField field = (TextField) (found instanceof TextField ? found : found.lookup(".text-field"));
        window.enter(field, text);
    }

    private List<String> lines() {
        return inspector().lookupAll(".folded-line").stream().map(node -> ((Button) node).getText()).toList();
    }

    private void unfold(String start) {
        press(inspector().lookupAll(".folded-line").stream().map(Button.class::cast).filter(line -> line.getText().startsWith(start))
                .findFirst().orElseThrow());
    }

    private void press(String text) {
        press(inspector().lookupAll(".button").stream().map(Button.class::cast).filter(button -> text.equals(button.getText())).findFirst()
                .orElseThrow());
    }

    private static void press(Button button) {
        Frames.after(button::fire);
    }

    private void undo() {
        window.run(Command.UNDO);
    }

    /// every text that stands in the window
    private List<String> texts() {
        return window.stage().getScene().getRoot().lookupAll("*").stream().map(node -> switch (node) {
            case Label label -> String.valueOf(label.getText());
            case TextInputControl field -> field.getText() + field.getPromptText();
            case Text text -> text.getText();
            default -> "";
        }).toList();
    }

    private Bundle bundle() {
        return element("httpd-bundle", Bundle.class);
    }

    private ColocationSetConstraint colocation() {
        return element("together", ColocationSetConstraint.class);
    }

    private CibRule rule() {
        return ((LocationConstraint.ByRules) element("office", LocationConstraint.class).place()).rules().getFirst();
    }

    private <E extends Element> E element(String id, Class<E> type) {
        return window.design().topology().find(Designs.id(id), type).orElseThrow();
    }
}
