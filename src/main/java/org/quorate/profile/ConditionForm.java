package org.quorate.profile;

import java.util.List;
import java.util.Optional;
import org.quorate.address.Subnet;
import org.quorate.designfile.form.Definitions;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Sequence;

/// A condition: a text, a list of texts of which one has to fit, or a mapping.
final class ConditionForm implements Form<Condition> {

    private static final Form<Quantity> QUANTITY = Forms.scalar("a number, a fraction such as 1/3, or a duration such as 90s",
            Quantity::parse,
            quantity -> Node.Scalar.text(quantity.text()), Schema.TEXT);

    private static final Form<Subnet> SUBNET = Forms.scalar("a network such as 10.0.0.0/8", Subnet::parse,
            subnet -> Node.Scalar.text(subnet.toString()), Schema.TEXT);

    private static final RecordForm<Condition> MAPPING = RecordForm.of(Condition.class, "a condition", "The requirements for a value.",
            Field.withDefault("is", new Texts(), List.of(), "Allowed values."),
            Field.withDefault("not", new Texts(), List.of(), "Forbidden values."),
            Field.optional("within", SUBNET, "The network that must contain the address."),
            Field.optional("atLeast", QUANTITY, "The minimum value."),
            Field.optional("atMost", QUANTITY, "The maximum value."));

    @Override
    public Optional<Condition> read(Node node, String what, Reading reading) {
        return node instanceof Mapping ? MAPPING.read(node, what, reading) : new Texts().read(node, what, reading).map(Condition::oneOf);
    }

    @Override
    public Node write(Condition condition) {
        return MAPPING.write(condition);
    }

    @Override
    public Schema schema(Definitions definitions) {
        return Schema.oneOf(new Texts().schema(definitions), MAPPING.schema(definitions));
    }

    /// One text, or a list of them.
    private record Texts() implements Form<List<String>> {

        @Override
        public Optional<List<String>> read(Node node, String what, Reading reading) {
            return node instanceof Sequence ? Forms.list(Forms.TEXT).read(node, what, reading)
                    : Forms.TEXT.read(node, what, reading).map(List::of);
        }

        @Override
        public Node write(List<String> texts) {
            return Forms.list(Forms.TEXT).write(texts);
        }

        @Override
        public Schema schema(Definitions definitions) {
            return Schema.oneOf(Forms.TEXT.schema(definitions), Forms.list(Forms.TEXT).schema(definitions));
        }
    }
}
