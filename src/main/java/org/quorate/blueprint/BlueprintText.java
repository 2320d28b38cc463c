package org.quorate.blueprint;

import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.hardware.Platform;
import org.quorate.designfile.form.Definitions;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Form;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.Reading;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Schema;
import org.quorate.designfile.yaml.Node;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Problems;
import org.quorate.designfile.yaml.YamlReader;
import org.quorate.finding.UnusableFileException;

/// Reads a blueprint file. Its design parts stay YAML trees until the parameters are known.
final class BlueprintText {

    private static final Form<Node> TREE = new TreeForm();

    private static final RecordForm<Parameter> PARAMETER = RecordForm.of(Parameter.class, "a parameter", "A value that the user enters.",
            Field.required("name", Forms.TEXT, "The name for --set and for expressions."),
            Field.withDefault("label", Forms.TEXT, "", "The label in the dialog."),
            Field.withDefault("section", Forms.TEXT, "Workload", "The heading in the dialog."),
            Field.withDefault("type", Forms.word(Parameter.Type.class), Parameter.Type.TEXT, "The kind of value."),
            Field.withDefault("byDefault", TREE, Scalar.text(""), "The default, which may use other parameters.").as("default"),
            Field.texts("choices", "The allowed values, each with its label."),
            Field.withDefault("shape", Forms.TEXT, "", "A mask for the value."),
            Field.withDefault("least", Forms.WHOLE_NUMBER, 1, "The lowest number, or the fewest names."),
            Field.withDefault("most", Forms.WHOLE_NUMBER, 65_535, "The highest number, or the most names."),
            Field.flag("pairs", "Whether the number of names must be even."),
            Field.optional("per", Forms.TEXT, "A list that must have as many items."),
            Field.flag("optional", "Whether the value may be empty."),
            Field.flag("example", "Whether the default is only a placeholder."),
            Field.flag("onlyNew", "Whether the parameter applies only to a new cluster."));

    private static final RecordForm<Thumbnail> PICTURE = RecordForm.of(Thumbnail.class, "picture", "The picture on the card.",
            Field.list("nodes", Forms.list(Forms.word(Thumbnail.Symbol.class)), "The symbols on each cluster node."),
            Field.list("remotes", Forms.list(Forms.word(Thumbnail.Symbol.class)), "The symbols on each remote node."),
            Field.withDefault("link", Forms.word(Thumbnail.Link.class), Thumbnail.Link.NETWORK, "The relation between the nodes."));

    private static final RecordForm<Blueprint.Content> CONTENT = RecordForm.of(Blueprint.Content.class, "a blueprint", "A blueprint file.",
            Field.required("blueprint", Forms.word(Blueprint.Kind.class), "The kind of file."),
            Field.withDefault("title", Forms.TEXT, "", "The title."),
            Field.withDefault("summary", Forms.TEXT, "", "One line for the card."),
            Field.list("sources", Forms.TEXT, "The guides and versions followed."),
            Field.list("includes", Forms.TEXT, "The blueprint files that this one extends."),
            Field.list("platforms", Forms.TEXT, "The platforms of a workload. Default: all."),
            Field.withDefault("otherPlatforms", Forms.TEXT, "", "The reason why other platforms are not supported."),
            Field.list("workloads", Forms.TEXT, "Further workloads that a platform supports."),
            Field.optional("cloud", Forms.word(Platform.class), "The cloud by which an existing design selects this platform."),
            Field.withDefault("picture", PICTURE, Thumbnail.PLAIN, "The picture on the card."),
            Field.list("parameters", PARAMETER, "The parameters."),
            Field.withDefault("values", Forms.map(Optional::of, name -> name, TREE, Style.BLOCK), Map.of(), "Values for expressions."),
            Field.list("outside", TREE, "The tasks outside the cluster."),
            Field.optional("newCluster", TREE, "The part of the design that only a new cluster gets."),
            Field.optional("design", TREE, "The part of the design that is always added."));

    private BlueprintText() {
    }

    static Blueprint parse(String name, String file, String text) throws UnusableFileException {
        Problems problems = new Problems();
        Optional<Blueprint.Content> content =
                YamlReader.read(text, problems).flatMap(document -> CONTENT.read(document.root(), "The blueprint", new Reading(problems)));
        if (problems.areFatal() || content.isEmpty()) {
            throw new UnusableFileException(file, problems.errors());
        }
        return new Blueprint(name, file, content.get(), Map.of());
    }

    private static final class TreeForm implements Form<Node> {

        @Override
        public Optional<Node> read(Node node, String what, Reading reading) {
            return Optional.of(node);
        }

        @Override
        public Node write(Node value) {
            return value;
        }

        @Override
        public Schema schema(Definitions definitions) {
            return Schema.of("description", "Any YAML value.");
        }
    }
}
