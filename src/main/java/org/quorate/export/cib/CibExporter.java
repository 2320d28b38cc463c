package org.quorate.export.cib;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.export.InitialDefaults;
import org.quorate.export.SelectionGaps;
import org.quorate.export.WatchdogNotice;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Term;
import org.quorate.model.edit.References;

/// Writes the CIB, a section of it, or the objects that are wanted.
///
/// A section is written as `cibadmin --query --scope` writes it, alone. Selected objects stand in their sections within
/// `<configuration>`; an object within a group or clone comes with that. A secret stands as
/// [org.quorate.cib.SecretPlaceholder]. With a target, what that does not know is written in its words or left out, and said.
public final class CibExporter implements Exporter {

    private final boolean wholeCibHasCommand;

    /// For programs: only a fragment ends with the command that applies it.
    public CibExporter() {
        this(false);
    }

    private CibExporter(boolean wholeCibHasCommand) {
        this.wholeCibHasCommand = wholeCibHasCommand;
    }

    /// For administrators: each file ends with the command that applies it.
    public static CibExporter withCommand() {
        return new CibExporter(true);
    }

    @Override
    public String format() {
        return "cib";
    }

    @Override
    public Optional<String> caution(ExportOptions options) {
        return options.select().isEmpty()
                ? options.section().map(_ -> "The last line of the file has the command that applies it. "
                        + "'cibadmin --replace' replaces the whole section, including settings that administrators "
                        + "changed manually. For a running cluster, check the differences first with 'quorate diff CIB DESIGN'.")
                : Optional.of("Apply the file with the command in its last line. "
                        + "'cibadmin --modify' alone merges by ID and removes nothing, so it duplicates a value that has a different ID, "
                        + "and puts a new member at the end of its group. "
                        + "To change existing objects, use 'quorate diff CIB DESIGN --format pcs'.");
    }

    @Override
    public ExportResult export(Design design, ExportOptions options) {
        CibElements cib = CibElements.valid(InitialDefaults.addedTo(design, options), options);
        List<LeftOut> leftOut = new ArrayList<>(cib.leftOut());
        List<ExportResult.Origin> origins = new ArrayList<>();
        String text = XmlText.of(cib.root(), (element, first, last) -> cib.origin().apply(element)
                .ifPresent(id -> origins.add(new ExportResult.Origin(first, last, List.of(id)))));
        origins.sort(Comparator.comparingInt(ExportResult.Origin::firstLine).thenComparing(origin -> -origin.lastLine()));
        Set<ElementId> written = cib.objects();
        // A node stands for its host or VM, which mostly has the same name.
        Set<ElementId> machines = written.stream().flatMap(id -> design.topology().find(id).flatMap(References::machine).stream())
                .collect(Collectors.toSet());
        options.select().stream().filter(id -> !written.contains(id) && !machines.contains(id))
                .forEach(id -> leftOut.add(notWritten(design, id)));
        leftOut.addAll(SelectionGaps.of(design.topology(), options.select(), written));
        ExportResult result = new ExportResult(text, leftOut, origins);
        if (options.isPartial()) {
            result = Instructions.forFragment(result, cib, design, options);
        } else if (wholeCibHasCommand) {
            result = Instructions.forWholeCib(result, cib);
        }
        return result.withHeader(WatchdogNotice.unchecked(design.topology(), options).stream().map(XmlText::comment).toList());
    }

    private static LeftOut notWritten(Design design, ElementId id) {
        Optional<Element> element = design.topology().find(id);
        String name = element.map(Element::name).orElse(id.value());
        return LeftOut.of(id, element.filter(PhysicalElement.class::isInstance).isPresent()
                ? "The %s %s: a CIB does not describe hardware.".formatted(Term.of(element.get()).one(), name)
                : name + ": it is not in this section of the CIB.");
    }
}
