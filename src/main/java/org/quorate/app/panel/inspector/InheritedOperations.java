package org.quorate.app.panel.inspector;

import java.util.Comparator;
import java.util.List;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Inheritance;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;
import org.quorate.model.edit.Changes;

/// Lets a form show and edit the operations that a primitive inherits or shares. One of its own would otherwise hide them unnoticed.
final class InheritedOperations {

    private InheritedOperations() {
    }

    /// Returns a primitive with its effective operations, and any other record as it is.
    @SuppressWarnings("unchecked")
    static <R extends Record> R shown(R stored, Topology topology) {
        if (!(stored instanceof Primitive primitive && mayInherit(primitive))) {
            return stored;
        }
        Resolution resolution = new Resolution(topology);
        // In the template's order, a row keeps its place when it is overridden.
        List<String> order = topology.templateOf(primitive).stream().flatMap(each -> resolution.of(each).operationSet().list().stream())
                .map(Inheritance::key).toList();
        Comparator<Operation> byTemplate = Comparator.comparingInt(each -> {
            int place = order.indexOf(Inheritance.key(each));
            return place < 0 ? order.size() : place;
        });
        return (R) withOperations(primitive, resolution.of(primitive).operations().stream().sorted(byTemplate).toList());
    }

    /// Returns what a form made of [#shown], with the stored operations again.
    static Element without(Record stored, Record shown, Record edited) {
        return stored instanceof Primitive own && !own.equals(shown)
                ? withOperations((Primitive) edited, own.operations())
                : (Element) edited;
    }

    /// Stores the change of the operations that [#without] leaves out.
    static Design changed(Design design, Record stored, Record shown, Record edited) {
        if (!stored.equals(shown) && shown instanceof Primitive old && edited instanceof Primitive now
                && !old.operations().equals(now.operations())) {
            return Changes.element(design, old.id(), Primitive.class, each -> withOperations(each, now.operations()));
        }
        return design;
    }

    /// Operations beside a reference are invalid, and stay visible so that they can be removed.
    private static boolean mayInherit(Primitive primitive) {
        return primitive.operationSet().reference().isPresent() ? primitive.operations().isEmpty() : primitive.template().isPresent();
    }

    private static Primitive withOperations(Primitive primitive, List<Operation> operations) {
        return primitive.withOperationSet(primitive.operationSet().withList(operations));
    }
}
