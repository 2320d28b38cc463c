package org.quorate.designfile.form;

import java.util.Optional;
import org.quorate.designfile.yaml.Node;

/// A form that passes each value that it reads to a further check.
public record CheckedForm<T>(Form<T> form, Check<T> check) implements Form<T> {

    public interface Check<T> {
        void accept(T value, Node at, Reading reading);
    }

    @Override
    public Optional<T> read(Node node, String what, Reading reading) {
        Optional<T> value = form.read(node, what, reading);
        value.ifPresent(present -> check.accept(present, node, reading));
        return value;
    }

    @Override
    public Node write(T value) {
        return form.write(value);
    }

    @Override
    public Schema schema(Definitions definitions) {
        return form.schema(definitions);
    }
}
