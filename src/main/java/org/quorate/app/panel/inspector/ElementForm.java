package org.quorate.app.panel.inspector;

import java.util.List;
import java.util.function.UnaryOperator;
import javafx.scene.layout.Region;
import org.quorate.app.document.DesignSession;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// The form of one element, or of several of one kind, in step with the session.
final class ElementForm<R extends Record> {

    private final Form<R> form;
    private final DesignSession session;
    private final List<ElementId> ids;
    private final Editor<R> editor;

    private ElementForm(Form<R> form, List<Element> elements, FormContext context, DesignSession session) {
        this.form = form;
        this.session = session;
        ids = elements.stream().map(Element::id).toList();
        editor = RecordEditor.foldingEmpty(form).create(context.editing(ids), this::commit);
        editor.node().getStyleClass().add("element-form");
        show();
    }

    static <R extends Record> ElementForm<R> of(Form<R> form, List<Element> elements, FormContext context, DesignSession session) {
        return new ElementForm<>(form, elements, context, session);
    }

    Region node() {
        return editor.node();
    }

    void show() {
        editor.showAll(present().stream().map(each -> InheritedOperations.shown(each, session.design().topology())).toList());
    }

    private void commit(UnaryOperator<R> change) {
        session.commit(ElementEdits.of(form, present(), change, session.design()));
    }

    private List<R> present() {
        return ids.stream().flatMap(id -> session.design().topology().find(id).stream()).filter(form.type()::isInstance)
                .map(form.type()::cast).toList();
    }
}
