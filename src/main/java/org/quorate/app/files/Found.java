package org.quorate.app.files;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValues;
import org.quorate.cib.Secrets;
import org.quorate.cib.XmlElement;
import org.quorate.export.drift.DriftImport;
import org.quorate.finding.FileProblem;
import org.quorate.importing.Imported;
import org.quorate.importing.Importer;
import org.quorate.importing.Merged;
import org.quorate.model.Design;

/// A cluster as it was found: what a review begins with. Its files may have been imported one after the other.
///
/// @param imports at least one, the oldest first
/// @param folder  in which the files of the last one lie
public record Found(List<Import> imports, Optional<Path> folder) {

    /// @param names  of its files, or of the node that was asked
    /// @param source empty: it was not read from files
    record Import(Imported imported, List<String> names, Optional<ImportSource> source) {

        private boolean isReplacedBy(Imported later) {
            return (later.hasCib() || !imported.hasCib()) && (later.hasCorosync() || !imported.hasCorosync());
        }
    }

    public Found {
        imports = List.copyOf(imports);
    }

    static Found in(ImportSource source, Imported imported) {
        List<String> names = source.files().stream().map(file -> String.valueOf(file.getFileName())).toList();
        return new Found(List.of(new Import(imported, names, Optional.of(source))),
                Optional.ofNullable(source.files().getFirst().getParent()));
    }

    static Found on(String node, Imported imported) {
        return new Found(List.of(new Import(imported, List.of(node), Optional.empty())), Optional.empty());
    }

    /// With those earlier imports that have a part of the cluster which this one lacks.
    Found after(Found earlier) {
        return new Found(Stream.concat(earlier.imports.stream().filter(each -> !each.isReplacedBy(last())), imports.stream()).toList(),
                folder);
    }

    Imported last() {
        return imports.getLast().imported();
    }

    /// How the cluster stood, if a CIB says so.
    public Optional<XmlElement> status() {
        return imports.reversed().stream().flatMap(each -> each.imported().status().stream()).findFirst();
    }

    List<String> names() {
        return imports.stream().flatMap(each -> each.names().stream()).toList();
    }

    /// The files from which the same cluster can be read again; empty if a part came over SSH or was pasted.
    List<ImportSource> sources() {
        List<ImportSource> sources = imports.stream().flatMap(each -> each.source().stream()).toList();
        return sources.size() == imports.size() ? sources : List.of();
    }

    /// What the files say by themselves.
    Design design() {
        Design design = imports.getFirst().imported().design();
        for (Import later : imports.subList(1, imports.size())) {
            design = Importer.into(design, later.imported()).design();
            if (later.imported().hasCib()) {
                design = RuntimeValues.deployed(design, later.imported().design());
            }
        }
        return design;
    }

    /// Merges the last import into a design.
    ///
    /// @param file of the design, beside which its profile is
    Merged into(Design design, Optional<Path> file) {
        Merged merged = DriftImport.into(design, last());
        Secrets secrets = new Secrets();
        Design concealed = secrets.concealed(merged.design(), design, Opened.ownAgents(design, file));
        return new Merged(concealed,
                Stream.concat(merged.changes().stream(), secrets.notice().map(FileProblem::message).stream()).toList());
    }

    /// The cluster with all that only a design of it knows.
    Design drifted(Design design) {
        Design drifted = design;
        for (Import each : imports) {
            drifted = Importer.drifted(drifted, each.imported());
        }
        return drifted;
    }
}
