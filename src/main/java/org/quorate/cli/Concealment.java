package org.quorate.cli;

import java.util.Map;
import org.quorate.cib.Secrets;
import org.quorate.cli.DesignFiles.Named;
import org.quorate.cli.DesignFiles.Pair;
import org.quorate.model.Design;

/// Prepares what comes from a cluster's files for storing or exporting: makes secrets of all that may be a password, and names them.
record Concealment(DesignFiles files) {

    /// A design from a design file is unchanged.
    Named of(Named design) {
        return design.isImported() ? design.with(of(design.name(), design.design(), Design.EMPTY)) : design;
    }

    /// @param stored the design that the files were imported into
    Design of(String name, Design imported, Design stored) {
        Secrets secrets = new Secrets();
        Design concealed = secrets.concealed(imported, stored, ProfileOption.usable(imported, name).agents());
        files.tell(name, secrets.notice().stream().toList());
        return concealed;
    }

    /// The same for both sides of a change script.
    Pair of(Pair pair) {
        Secrets secrets = new Secrets();
        Map<String, String> agents = ProfileOption.usable(pair.after(), pair.designFile()).agents();
        Design stored = !pair.isOfCluster() ? pair.before() : pair.leadsToCluster() ? Design.EMPTY : pair.after();
        Design before = pair.isOfCluster() ? secrets.concealed(pair.before(), stored, agents) : pair.before();
        Design after = pair.leadsToCluster() ? secrets.concealed(pair.after(), stored, agents) : pair.after();
        files.tell(pair.designFile(), secrets.notice().stream().toList());
        return new Pair(before, after, pair.status(), pair.designFile(), pair.isOfCluster(), pair.leadsToCluster());
    }
}
