package org.quorate.app.view.goals.answer;

import java.util.List;
import java.util.function.Function;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.model.Element;
import org.quorate.model.edit.Edit;

/// The field that answers a question.
///
/// @param name      the object, or its port, supply or disk
/// @param object    the object that has the field, which for a node can be its machine
/// @param component the field of the inspector that contains it
/// @param value     the present value
/// @param edit      states another value
/// @param likeness  fields with equal likeness can get one value together
record FactField(Question question, String name, Element object, String component, Field field, Object value, Function<Object, Edit> edit,
        List<Object> likeness) {
}
