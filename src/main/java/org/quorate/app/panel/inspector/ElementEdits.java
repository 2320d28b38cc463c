package org.quorate.app.panel.inspector;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.form.Forms;
import org.quorate.compose.Verdict;
import org.quorate.compose.consequences.NewSubnet;
import org.quorate.compose.naming.Naming;
import org.quorate.compose.services.AgentChange;
import org.quorate.model.AgentName;
import org.quorate.model.Cluster;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Info;
import org.quorate.model.Intentions;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// What a change in a form means as an edit.
final class ElementEdits {

    private ElementEdits() {
    }

    /// The same change of one element or of several, as one step.
    ///
    /// @throws IllegalArgumentException if the new name cannot be given, or several would have it, or if a subnet is too small
    static <R extends Record> Edit of(Form<R> form, List<R> records, UnaryOperator<R> change, Design design) {
        Edit edit = changing(form, records, change, design);
        // The session moves the addresses. This trial shows a refusal beside the field.
        NewSubnet.completed(edit, design);
        return edit.assuming(AgentChange.assumed(design, edit.apply(design)));
    }

    private static <R extends Record> Edit changing(Form<R> form, List<R> records, UnaryOperator<R> change, Design design) {
        List<Element> changed = new ArrayList<>();
        Edit operations = Edit.of("", UnaryOperator.identity());
        String what = "a field";
        for (R stored : records) {
            R before = InheritedOperations.shown(stored, design.topology());
            R after = change.apply(before);
            if (!((Element) before).name().equals(((Element) after).name())) {
                if (records.size() > 1) {
                    throw new IllegalArgumentException("Each object needs a unique name.");
                }
                return renaming((Element) before, ((Element) after).name(), design);
            }
            if (!before.equals(after) || records.size() == 1) {
                what = changed.isEmpty() ? what(form, before, after) : what;
                changed.add(withAgent((Element) stored, InheritedOperations.without(stored, before, after), design.topology()));
                operations = operations.then(Edit.of("", each -> InheritedOperations.changed(each, stored, before, after)));
            }
        }
        String whose = records.size() == 1 ? changed.getFirst().name() : Count.of(changed.size(), "object");
        return Edit.entered("Change %s of %s".formatted(what, whose), changed).then(operations);
    }

    private static Edit renaming(Element element, String name, Design design) {
        return switch (element instanceof Machine ? Naming.of(design, element.id(), name) : Naming.alone(design, element.id(), name)) {
            case Verdict.Offers offers -> offers.best().edit();
            case Verdict.Refusal(String reason) -> throw new IllegalArgumentException(reason + ".");
        };
    }

    /// A primitive that is made from a template has the template's agent and none of its own; on its own it keeps that agent.
    private static Element withAgent(Element before, Element after, Topology topology) {
        if (!(before instanceof Primitive old && after instanceof Primitive now)) {
            return after;
        } else if (old.template().isPresent() == now.template().isPresent()) {
            return old.agent().equals(now.agent()) ? now : AgentChange.of(now.withAgent(old.agent()), now.agent());
        }
        AgentName agent = now.template().isPresent() ? AgentName.OF_TEMPLATE : topology.withInheritedAgent(old).agent();
        return now.withAgent(agent);
    }

    /// The design's own properties; its elements and picture stay as they are then.
    static Edit of(Forms forms, Design before, Design after) {
        return Edit.of("Change " + what(forms, before, after) + " of the design", design -> design.withInfo(after.info()).withSettings(after.settings())
                .withScenarios(after.scenarios()).withGoals(after.goals())
                .withTopology(new Resolution(design.topology())
                        .keptIn(new Topology(design.topology().elements(), after.topology().cluster(), after.topology().intentions()))
                        .withCluster(after.topology().cluster())));
    }

    /// The field itself, not the part of the design that has it.
    private static String what(Forms forms, Design before, Design after) {
        Topology old = before.topology();
        Topology now = after.topology();
        if (!before.info().equals(after.info())) {
            return what(forms.of(Info.class), before.info(), after.info());
        } else if (!old.intentions().equals(now.intentions())) {
            return what(forms.of(Intentions.class), old.intentions(), now.intentions());
        }
        return old.cluster().equals(now.cluster()) ? what(forms.design(), before, after) : what(forms.of(Cluster.class), old.cluster(), now.cluster());
    }

    private static <R extends Record> String what(Form<R> form, Record before, Record after) {
        return Arrays.stream(before.getClass().getRecordComponents())
                .map(java.lang.reflect.RecordComponent::getName)
                .filter(name -> !Components.get(before, name).equals(Components.get(after, name)))
                .findFirst().map(name -> label(form, name)).orElse("a field");
    }

    static String inSentence(String label) {
        return label.matches("[A-Z]{2}.*") ? label : label.substring(0, 1).toLowerCase(Locale.ROOT) + label.substring(1);
    }

    private static <R extends Record> String label(Form<R> form, String component) {
        for (Form.Section section : form.sections()) {
            for (Field field : section.fields()) {
                if (field.component().equals(component)) {
                    String label = field.label().isEmpty() ? section.title().isEmpty() ? words(component) : section.title() : field.label();
                    return inSentence(label);
                }
            }
        }
        return words(component);
    }

    private static String words(String component) {
        return component.equals("instanceAttributes") ? "parameters" : component.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
    }
}
