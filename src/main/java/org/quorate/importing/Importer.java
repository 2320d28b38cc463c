package org.quorate.importing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValues;
import org.quorate.cib.CibImport;
import org.quorate.cib.CibParts;
import org.quorate.cib.CibPositions;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.corosync.CorosyncConf;
import org.quorate.corosync.CorosyncConfReader;
import org.quorate.corosync.CorosyncImport;
import org.quorate.corosync.CorosyncParts;
import org.quorate.corosync.CorosyncPositions;
import org.quorate.corosync.LayoutText;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.SourceEntry;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.draft.OmittedLines;
import org.quorate.importing.pcs.ClusterConfig;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.ClusterPart;
import org.quorate.model.Components;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Intentions;
import org.quorate.model.NodeAttributeUse;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;

/// Makes a design of the files of a cluster. What a file is, is seen from its content.
public final class Importer {

    private Importer() {
    }

    /// @param files       a CIB or what says the same, a corosync.conf, or both
    /// @param keepSecrets whether passwords stay in the design; else each is replaced by a name
    /// @throws UnusableFileException if a file is neither, cannot be read, or is the second of its kind
    public static Imported read(List<NamedText> files, boolean keepSecrets) throws UnusableFileException {
        return read(files, keepSecrets, false);
    }

    /// @param partly whether lines that are not understood are left out; else they are an error
    public static Imported read(List<NamedText> files, boolean keepSecrets, boolean partly) throws UnusableFileException {
        return read(files, keepSecrets, partly ? UnreadLines.UNKNOWN_EFFECT : UnreadLines.REFUSED);
    }

    /// Returns the design if the lines that are not understood change nothing.
    public static Design withoutUnreadLines(List<NamedText> files) throws UnusableFileException {
        return read(files, false, UnreadLines.NO_EFFECT).design();
    }

    private static Imported read(List<NamedText> files, boolean keepSecrets, UnreadLines unread) throws UnusableFileException {
        Optional<CibParts> cib = Optional.empty();
        Optional<CorosyncParts> corosync = Optional.empty();
        // a corosync.conf that is shortened; its settings are known only as far as it shows them
        Optional<NamedText> excerpt = Optional.empty();
        List<NamedText> listings = new ArrayList<>();
        List<NamedText> surveys = new ArrayList<>();
        List<FileProblem> told = new ArrayList<>();
        OmittedLines omittedLines = OmittedLines.NONE;
        List<Supplier<List<SourceEntry>>> positions = new ArrayList<>();
        for (NamedText file : files) {
            switch (Form.of(file.text())) {
                case EMPTY -> throw unusable(file, "The file is empty. Check that it was saved or copied completely.");
                case CIB -> {
                    refuseSecond(file, cib.isPresent(), "CIB");
                    cib = Optional.of(cib(file, keepSecrets));
                    positions.addFirst(() -> CibPositions.of(file.name(), file.text()));
                    cib.get().problems().forEach(problem -> told.add(problem.in(file.name())));
                }
                case SECTIONS, PCS, PCS_JSON, PCS_COMMANDS, PCS_STATUS, HA_CLUSTER, INVENTORY, CRMSH -> listings.add(file);
                case COROSYNC -> {
                    refuseSecond(file, corosync.isPresent() || excerpt.isPresent(), "corosync.conf");
                    boolean isPasted = !NamedText.isCorosyncFile(file.name());
                    String conf = isPasted ? Omissions.without(file.text()) : file.text();
                    if (ClusterConfig.is(conf)) {
                        Listing listing = listing(List.of(file), List.of(), unread);
                        told.addAll(listing.problems());
                        omittedLines = omittedLines.plus(listing.omittedLines());
                        conf = listing.corosync();
                    } else {
                        CorosyncConf written = CorosyncConfReader.read(file.name(), conf);
                        positions.add(() -> CorosyncPositions.of(file.name(), written));
                        Omissions.warnings(file.text()).forEach(warning -> told.add(warning.in(file.name())));
                    }
                    if (Omissions.hideCorosyncSettings(file)) {
                        excerpt = Optional.of(new NamedText(file.name(), conf));
                        told.add(new FileProblem(Severity.WARNING, 0, 0, "corosync.conf is shortened, so it counts as missing. "
                                + "Only its totem and quorum options are used, not its nodes, votes or links.", file.name()));
                        continue;
                    }
                    corosync = Optional.of(CorosyncImport.parts(file.name(), conf, keepSecrets));
                    corosync.get().problems().forEach(problem -> told.add(problem.in(file.name())));
                }
                case SURVEY -> surveys.add(file);
                case DESIGN, UNKNOWN -> throw unknown(file);
            }
        }
        List<NamedText> used = cib.isPresent() ? List.of() : Clusters.oneListing(listings);
        listings.stream().filter(file -> !used.contains(file))
                .forEach(file -> told.add(new FileProblem(Severity.INFO, 0, 0, "This file is not used, because another file is more complete.", file.name())));
        Optional<Form> form = cib.map(_ -> Form.CIB).or(() -> used.stream().findFirst().map(file -> Form.of(file.text())));
        if (!used.isEmpty()) {
            String name = used.getFirst().name();
            Listing listing = listing(used, corosync.map(UnnamedNodes::withDerivedIds).orElse(List.of()), unread);
            told.addAll(listing.problems());
            omittedLines = omittedLines.plus(listing.omittedLines());
            positions.addFirst(listing.positions());
            CibParts parts = CibImport.parts(name, listing.cib(), keepSecrets, listing.positions());
            parts.problems().forEach(problem -> told.add(problem.in(name)));
            cib = Optional.of(new CibParts(parts.cluster().withName(listing.clusterName()).withSbd(listing.sbd())
                    .withUnknown(listing.unknown()), parts.elements(), List.of()));
            if (corosync.isEmpty() && !listing.corosync().isEmpty()) {
                CorosyncParts said = CorosyncImport.parts(name, listing.corosync(), keepSecrets);
                if (form.orElseThrow() == Form.PCS || form.orElseThrow() == Form.PCS_COMMANDS && said.nodes().isEmpty()) {
                    cib = Optional.of(withQuorum(cib.get(), said, CorosyncConfReader.read(name, listing.corosync())));
                } else {
                    corosync = Optional.of(said);
                }
            }
        }
        if (excerpt.isPresent()) {
            NamedText shown = excerpt.get();
            CibParts known = cib.orElseThrow(() -> shortenedAlone(files));
            cib = Optional.of(withQuorum(known, CorosyncImport.parts(shown.name(), shown.text(), keepSecrets),
                    CorosyncConfReader.read(shown.name(), shown.text())));
        }
        if (cib.isEmpty() && corosync.isEmpty()) {
            if (!listings.isEmpty()) {
                throw unusable(listings.getFirst(), "An Ansible inventory cannot be imported on its own. Add the playbook with the ha_cluster variables.");
            }
            throw unusable(surveys.getFirst(), "This file cannot be imported on its own. Add a CIB or a corosync.conf.");
        }
        Survey survey = new Survey(surveys);
        Design design = survey.in(joined(cib, corosync, told));
        for (NamedText file : files) {
            design = Deviations.in(design, file);
        }
        if (form.equals(Optional.of(Form.PCS)) && NodeAttributeUse.exists(design.topology())) {
            design = org.quorate.model.edit.Changes.cluster(design, cluster -> cluster.withUnknown(
                    Stream.concat(cluster.unknown().stream(), Stream.of(ClusterPart.NODE_ATTRIBUTES)).distinct().sorted().toList()));
        }
        if (design.topology().cluster().property("enable-acl").filter(CibBoolean::isTrue).isPresent()) {
            told.add(new FileProblem(Severity.INFO, 0, 0, "enable-acl is true. Unless root saved this configuration, ACLs may have hidden parts of it."));
        }
        told.addAll(survey.problems(design.topology()));
        return new Imported(design, form, corosync.isPresent(), survey, Optional.empty(), told, omittedLines,
                new SourcePositions(design.topology(), positions));
    }

    private static UnusableFileException shortenedAlone(List<NamedText> files) {
        NamedText file = files.stream().filter(each -> Form.of(each.text()) == Form.COROSYNC).findFirst().orElseThrow();
        int line = Omissions.warnings(file.text()).getFirst().line();
        return new UnusableFileException(file.name(), List.of(new FileProblem(Severity.ERROR, line, 0, "Text is omitted here, so the "
                + "quorum and network settings are unknown. Import the complete corosync.conf. "
                + "If no setting is omitted, remove the line.")));
    }

    /// `<configuration>` names no schema, so it gets one that accepts its content.
    private static CibParts cib(NamedText file, boolean keepSecrets) throws UnusableFileException {
        CibParts parts = CibImport.parts(file.name(), file.text(), keepSecrets);
        if (file.text().contains("<cib")) {
            return parts;
        }
        Optional<String> schema = Optional.of(CibDraft.schema(XmlText.parse(file.text())));
        return new CibParts(Components.with(parts.cluster(), "validateWith", schema), parts.elements(), parts.problems());
    }

    /// The readers of text recurse as deep as the text is nested: in groups, indentation, brackets or YAML aliases.
    private static Listing listing(List<NamedText> files, List<ClusterNode> members, UnreadLines unread) throws UnusableFileException {
        try {
            return Listing.of(files, members, unread);
        } catch (StackOverflowError tooDeep) {
            throw unusable(files.getFirst(), "The configuration is nested too deeply or contains itself. Check its groups, rules and aliases.");
        }
    }

    /// `pcs config` has the quorum options and the quorum device, and nothing else of corosync.conf. Commands without `cluster setup`
    /// can also have totem options. Unlike in a whole file, an absent option is unknown, and does not have the default of Corosync.
    private static CibParts withQuorum(CibParts cib, CorosyncParts said, CorosyncConf written) {
        Optional<QuorumDevice> device = said.device().filter(_ -> cib.elements().stream().noneMatch(QuorumDevice.class::isInstance));
        Corosync known = cib.cluster().corosync();
        return new CibParts(cib.cluster().withCorosync(known.withQuorum(stated(known.quorum(), said.corosync().quorum(), written, "quorum"))
                .withTotem(stated(known.totem(), said.corosync().totem(), written, "totem"))),
                Stream.<Element>concat(cib.elements().stream(), device.stream()).toList(), cib.problems());
    }

    private static Map<String, String> stated(Map<String, String> known, Map<String, String> options, CorosyncConf written,
            String section) {
        Map<String, String> stated = new LinkedHashMap<>(options);
        stated.keySet().removeIf(key -> written.sections(section).stream().allMatch(each -> each.value(key).isEmpty()));
        known.forEach(stated::putIfAbsent);
        return stated;
    }

    /// How the cluster stands, if a CIB among its files says so: that CIB with its status, and the sections in which agents keep state.
    public static Optional<XmlElement> status(List<NamedText> files) throws UnusableFileException {
        for (NamedText file : files) {
            if (Form.of(file.text()) == Form.CIB) {
                XmlElement cib = XmlText.parseWithStatus(file.name(), file.text());
                return cib.children().stream().filter(section -> section.name().equals("status"))
                        .filter(status -> status.children().stream().anyMatch(child -> child.name().equals("node_state")))
                        .map(status -> new XmlElement(cib.name(), cib.attributes(), List.of(status, stateSections(cib)))).findFirst();
            }
        }
        return Optional.empty();
    }

    private static XmlElement stateSections(XmlElement cib) {
        return new XmlElement("configuration", Map.of(), cib.children().stream().flatMap(child -> child.children().stream())
                .filter(section -> Set.of("crm_config", "nodes", "constraints").contains(section.name())).toList());
    }

    /// Whether a text says what a CIB says.
    public static boolean isCib(NamedText file) {
        return Form.of(file.text()).isConfiguration();
    }

    /// Replaces in a design all that the files define: see [Reimport]. To take over only drift, use `export.drift.DriftImport`.
    public static Merged into(Design existing, Imported imported) {
        return Merged.of(existing, imported.survey().in(reimported(existing, imported)));
    }

    static Design reimported(Design existing, Imported imported) {
        return KeptPlatforms.in(new Reimport(existing, imported).merged(), existing);
    }

    /// Adds what nodes say of themselves to a design that is there.
    public static Merged into(Design existing, Survey survey) {
        return Merged.of(existing, survey.in(existing));
    }

    /// The design as the cluster is now. That a cluster says more of its machines than the design does is no difference.
    public static Design drifted(Design existing, Imported imported) {
        return asCluster(existing, imported, imported.survey()::against);
    }

    /// The same, but with all that the nodes report of their hardware and software.
    public static Design surveyed(Design existing, Imported imported) {
        return asCluster(existing, imported, imported.survey()::in);
    }

    private static Design asCluster(Design existing, Imported imported, UnaryOperator<Design> survey) {
        Design configured = reimported(existing, imported);
        Design merged = Merged.of(existing, survey.apply(configured)).design();
        Elements elements = SecretNames.withKeptPasswords(merged.topology().elements(), existing.topology());
        return merged.withTopology(
                merged.topology().withElements(Machines.onlyWhereKnown(elements, existing.topology(), configured.topology())));
    }

    /// The designs of two imports, where what one of them does not know is no difference.
    public static List<Design> comparable(Imported before, Imported after) {
        Design old = before.design().topology().cluster().unknown().isEmpty() ? before.design() : drifted(after.design(), before);
        Design now = after.design().topology().cluster().unknown().isEmpty() ? after.design() : drifted(old, after);
        Design cluster = RuntimeValues.deployed(old, before.design());
        return List.of(cluster, RuntimeValues.deployed(RuntimeValues.imported(now, cluster), cluster));
    }

    /// Matches the summary, a list of nodes or a resource in the output of `pcs status` and `crm_mon`.
    private static final Pattern STATUS_LINE =
            Pattern.compile("Current DC: |Online: \\[ |\\((ocf|stonith|systemd|service|lsb):[\\w:@./-]+\\):\\s+[A-Z]");

    private static UnusableFileException unknown(NamedText file) {
        if (STATUS_LINE.matcher(file.text()).find()) {
            return unusable(file, "This is cluster status output, which has no parameters or constraints. Import the output of 'cibadmin --query' instead.");
        }
        if (file.text().lines().anyMatch(line -> line.startsWith("quorate:"))) {
            return unusable(file, "This file is already a design. To update it from other files, specify it with -o.");
        }
        boolean design = file.text().lines().anyMatch(line -> line.matches("(design|intentions|topology|cluster|diagram|settings):.*"));
        return design ? new UnusableFileException(file.name(), List.of(new FileProblem(Severity.ERROR, 1, 0,
                "This file looks like a design, but has no version line. Add 'quorate: %d' as the first line."
                        .formatted(FormatVersion.CURRENT))))
                : unusable(file, "The file format is not recognised. Expected a CIB, a corosync.conf, 'pcs config', 'crm configure show' "
                        + "or pcs commands.");
    }

    private static Design joined(Optional<CibParts> cib, Optional<CorosyncParts> corosync, List<FileProblem> problems) {
        NodeMatch nodes = new NodeMatch(cib.map(CibParts::elements).orElse(List.of()),
                cib.filter(parts -> !parts.cluster().unknown().contains(ClusterPart.NODE_ATTRIBUTES)).isPresent());
        corosync.ifPresent(parts -> problems.addAll(nodes.join(parts)));
        Cluster cluster = cib.map(CibParts::cluster).orElse(Cluster.EMPTY);
        String name = corosync.map(CorosyncParts::clusterName).filter(text -> !text.isEmpty()).or(() -> cluster.property("cluster-name"))
                .orElse(cluster.name());
        Cluster named = cluster.withName(name);
        Cluster whole = corosync.isPresent() ? named.withCorosync(corosync(corosync.get(), nodes.layout(), name)) : named;
        Topology topology = new Topology(Elements.of(Machines.before(nodes.elements())), whole, Intentions.NONE);
        return Design.EMPTY.withTopology(topology);
    }

    /// with a name that only the CIB has kept out of the file
    private static Corosync corosync(CorosyncParts parts, String layout, String name) {
        boolean named = parts.clusterName().isEmpty() && !name.isEmpty();
        return parts.corosync().withLayout(named ? LayoutText.implying(layout, "totem.cluster_name", name) : layout);
    }

    private static void refuseSecond(NamedText file, boolean second, String kind) throws UnusableFileException {
        if (second) {
            throw unusable(file, "This is a second " + kind + ". Import only one CIB and one corosync.conf per design.");
        }
    }

    private static UnusableFileException unusable(NamedText file, String message) {
        return new UnusableFileException(file.name(), List.of(new FileProblem(Severity.ERROR, 0, 0, message)));
    }
}
