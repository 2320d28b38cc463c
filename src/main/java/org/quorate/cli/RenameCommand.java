package org.quorate.cli;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.output.Streams;
import org.quorate.cli.output.Terminal;
import org.quorate.compose.Verdict;
import org.quorate.compose.consequences.RefusedEdit;
import org.quorate.compose.naming.Naming;
import org.quorate.finding.Similar;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.ClusterElement;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.text.Names;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate rename`
@Command(
        name = "rename",
        description = "Rename an object and all references to it. A host or VM and its node are renamed together.",
        mixinStandardHelpOptions = true)
final class RenameCommand implements Callable<Integer> {

    private final Streams streams;
    private final DesignFiles files;

    @Parameters(index = "0", paramLabel = "DESIGN", description = "A design file.")
    private String input = "";

    @Parameters(index = "1", paramLabel = "OLD", description = "The name of a node, resource, rack or other object.")
    private String old = "";

    @Parameters(index = "2", paramLabel = "NEW", description = "The new name.")
    private String name = "";

    @Option(names = "--id", description = "Treat OLD as an ID, such as resource.web. Use this if several objects have the same name.")
    private boolean isId;

    @Option(names = "-o", paramLabel = "DESIGN", description = "The output file (default: the input file). Use - for standard output.")
    private @Nullable String output;

    RenameCommand(Streams streams, DesignFiles files) {
        this.streams = streams;
        this.files = files;
    }

    @Override
    public Integer call() throws Refusal, IOException, UnusableFileException {
        DesignFiles.Named file = files.read(input);
        if (file.comments().text().isEmpty()) {
            throw DesignFiles.noDesign(file.name());
        }
        Edit edit = completed(file);
        files.write(output == null ? input : output, file.with(edit.apply(file.design())));
        streams.err().println(Terminal.line("Renamed " + old + " to " + name + "."));
        Assumed.inFull(edit.assumed()).map(Terminal::line).ifPresent(streams.err()::println);
        return ExitCode.FINE;
    }

    private Edit completed(DesignFiles.Named file) throws Refusal {
        try {
            return file.editPath().completed(edit(file.design()), file.design());
        } catch (RefusedEdit refused) {
            throw new Refusal(refused.reason());
        }
    }

    private Edit edit(Design design) throws Refusal {
        List<Element> meant = design.topology().elements().stream().filter(each -> word(each).equals(old)).toList();
        Optional<Primitive> vm = design.topology().all(Primitive.class).filter(each -> each.guestNode().equals(Optional.of(old)))
                .findFirst();
        if (meant.isEmpty() && !isId && vm.isPresent()) {
            return ofGuestNode(design, vm.get());
        }
        if (meant.isEmpty()) {
            throw new Refusal("No object in %s has the %s %s.%s".formatted(input, isId ? "id" : "name", old,
                    Similar.hint(old, design.topology().elements().stream().map(this::word).toList())));
        }
        Edit edit = edit(design, meant.getFirst());
        for (Element other : meant.subList(1, meant.size())) {
            if (!edit(design, other).apply(design).equals(edit.apply(design))) {
                throw new Refusal("Several objects are named %s. Use --id with one of these IDs: %s"
                        .formatted(old, Names.listed(meant.stream().map(each -> each.id().value()).toList())));
            }
        }
        return edit;
    }

    /// A guest node is no object of its own, and its VM can have another name.
    private Edit ofGuestNode(Design design, Primitive vm) throws Refusal {
        requireClusterName();
        return offered(Naming.ofGuestNode(design, vm.id(), old, name));
    }

    private void requireClusterName() throws Refusal {
        if (!ElementId.isValid(name)) {
            throw new Refusal("\"%s\" is not a valid name in a cluster. Use letters, digits, '.', '_' and '-'.".formatted(name));
        }
    }

    private Edit edit(Design design, Element element) throws Refusal {
        if (element instanceof ClusterElement || element instanceof Machine) {
            requireClusterName();
        }
        return offered(Naming.deployed(design, element.id(), name));
    }

    private static Edit offered(Verdict verdict) throws Refusal {
        return switch (verdict) {
            case Verdict.Offers offers -> offers.best().edit();
            case Verdict.Refusal(String reason) -> throw new Refusal(reason + ".");
        };
    }

    private String word(Element element) {
        return isId ? element.id().value() : element.name();
    }
}
