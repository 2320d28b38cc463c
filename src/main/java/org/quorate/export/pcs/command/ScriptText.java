package org.quorate.export.pcs.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.export.ExportResult;
import org.quorate.export.ExportResult.Origin;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.finding.LeftOut;
import org.quorate.model.ElementId;
import org.quorate.model.Info;

/// The lines of a script as they grow, with where they come from.
public final class ScriptText {
    public static final String INDENTATION = "    ";

    private final List<String> lines = new ArrayList<>();
    private final List<Origin> origins = new ArrayList<>();

    public void line(String line) {
        lines.add(line);
    }

    public void lines(String text) {
        text.lines().forEach(this::line);
    }

    /// Adds text that knows its own origins, with lines counted from its start.
    public void block(String text, List<Origin> within) {
        int offset = lines.size();
        lines(text);
        within.forEach(origin -> origins.add(new Origin(offset + origin.firstLine(), offset + origin.lastLine(), origin.elements())));
    }

    /// Adds a bash function after an empty line.
    public void function(String name, Runnable body) {
        lines("\n" + name + "() {");
        body.run();
        line("}");
    }

    public void comment(String text) {
        line("# " + ShellQuoting.comment(text));
    }

    /// @param what it is for
    public void title(Info info, String what) {
        title(List.of(), info, what);
    }

    /// @param warnings sentences that precede the title
    public void title(List<String> warnings, Info info, String what) {
        String revision = info.revision().isBlank() ? "" : "revision " + info.revision();
        String title = Stream.of(info.title(), revision).filter(text -> !text.isBlank()).collect(Collectors.joining(", "));
        line("#!/usr/bin/env bash");
        paragraph(warnings.stream().map("WARNING: "::concat).toList());
        line("#");
        comment(title.isEmpty() ? what : title + ": " + Character.toLowerCase(what.charAt(0)) + what.substring(1));
    }

    /// What is wrong with the design, and what of it the script lacks.
    public void shortcomings(List<String> findings, List<LeftOut> leftOut) {
        list("Errors in the design:", findings);
        list("Omitted or changed:", leftOut.stream().map(LeftOut::message).toList());
    }

    /// What is wrong with the cluster that a change leaves. Kept settings of operators count too.
    public void errorsAfterChange(List<String> findings) {
        list("Errors after the change:", findings);
    }

    /// Lists what pcs refuses.
    public void refusals(List<String> refusals) {
        list("Warnings:", refusals);
    }

    /// Adds comment lines after an empty one.
    public void paragraph(List<String> sentences) {
        if (!sentences.isEmpty()) {
            line("#");
            sentences.forEach(this::comment);
        }
    }

    /// Sentences in the head, under a title.
    public void list(String title, List<String> sentences) {
        if (!sentences.isEmpty()) {
            line("#");
            comment(title);
            sentences.stream().distinct().forEach(sentence -> comment("  - " + sentence));
        }
    }

    public void inside(List<String> commands) {
        commands.forEach(line -> line(INDENTATION + line));
    }

    /// Commands that come from the nodes which they name.
    public void inside(List<String> commands, List<PcsPlan.Member> nodes) {
        for (String command : commands) {
            line(INDENTATION + command);
            List<String> words = List.of(command.split(" "));
            from(lines.size(), nodes.stream().filter(node -> words.contains(node.name())).map(PcsPlan.Member::element).toList());
        }
    }

    /// Parts with their headings.
    public void parts(List<Part> parts, Spelling spelling, String indentation) {
        String last = "";
        for (Part part : parts) {
            if (!part.title().equals(last)) {
                if (!lines.getLast().endsWith("{") && !lines.getLast().endsWith("; then")) {
                    line("");
                }
                line(indentation + spelling.headed(part.title()));
            }
            last = part.title();
            steps(part.steps(), spelling, indentation);
        }
    }

    public void steps(List<Step> steps, Spelling spelling, String indentation) {
        steps.forEach(step -> step(step, spelling, indentation));
    }

    private void step(Step step, Spelling spelling, String indentation) {
        int first = lines.size() + 1;
        for (String line : spelling.lines(step)) {
            boolean quoted = !(step instanceof Step.Say || step instanceof Step.Create || step instanceof Step.Forced) && lines.size() > first;
            line((quoted ? "" : indentation) + line);
        }
        from(first, step.from());
    }

    private void from(int first, List<ElementId> elements) {
        if (!elements.isEmpty()) {
            origins.add(new Origin(first, lines.size(), elements));
        }
    }

    public ExportResult result(List<LeftOut> leftOut) {
        return new ExportResult(String.join("\n", lines) + "\n", leftOut, origins);
    }
}
