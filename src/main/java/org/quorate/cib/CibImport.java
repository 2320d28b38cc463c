package org.quorate.cib;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.SourceEntry;
import org.quorate.finding.SourceEntry.Owner;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Cluster;
import org.quorate.model.Corosync;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Intentions;
import org.quorate.model.Limits;
import org.quorate.model.NvSet;
import org.quorate.model.Topology;

/// From a CIB to the parts of a design. What the model has no type for is kept with its place, and said.
public final class CibImport {

    private final Reading reading;
    private final List<NvSet> properties = new ArrayList<>();
    private final List<NvSet> resourceDefaults = new ArrayList<>();
    private final List<NvSet> operationDefaults = new ArrayList<>();
    private final List<Element> elements = new ArrayList<>();
    private final Set<String> present = new LinkedHashSet<>();
    private final Set<String> used = new LinkedHashSet<>();

    private CibImport(Reading reading) {
        this.reading = reading;
    }

    /// @param file        the name for messages
    /// @param keepSecrets whether passwords stay in the design; else each is replaced by a name
    /// @throws UnusableFileException if it is not well-formed, could harm, or is no CIB
    public static CibParts parts(String file, String text, boolean keepSecrets) throws UnusableFileException {
        return parts(file, text, keepSecrets, () -> CibPositions.of(file, text));
    }

    /// @param positions the lines of the input from which the text was created
    public static CibParts parts(String file, String text, boolean keepSecrets, Supplier<List<SourceEntry>> positions)
            throws UnusableFileException {
        CibReader.Document document = CibReader.read(file, text);
        CibImport cibImport = new CibImport(new Reading(FixedIds.of(document.cib())));
        Cluster cluster = cibImport.read(document.cib());
        Secrets secrets = new Secrets();
        Topology topology = secrets.withoutPasswords(new Topology(Elements.of(cibImport.elements), cluster, Intentions.NONE), keepSecrets);
        refuseExcesses(file, topology, positions);
        List<FileProblem> problems = new ArrayList<>(document.notes());
        problems.addAll(cibImport.reading.problems());
        if (!secrets.names().isEmpty()) {
            String names = String.join(", ", secrets.names());
            problems.add(new FileProblem(Severity.INFO, 0, 0, "Secrets are replaced by placeholders: " + names + "."));
        }
        return new CibParts(topology.cluster(), topology.elements().stream().toList(), problems);
    }

    private static void refuseExcesses(String file, Topology topology, Supplier<List<SourceEntry>> positions) throws UnusableFileException {
        List<Limits.Excess> excesses = Limits.exceededBy(topology);
        if (!excesses.isEmpty()) {
            Map<Owner, List<SourceEntry>> entries = positions.get().stream().collect(Collectors.groupingBy(SourceEntry::owner));
            throw new UnusableFileException(file, excesses.stream().map(excess -> problem(file, excess, topology, entries))
                    .sorted(Comparator.comparingInt(FileProblem::line)).toList());
        }
    }

    /// At the line of the option, or else at the start of its object.
    private static FileProblem problem(String file, Limits.Excess excess, Topology topology, Map<Owner, List<SourceEntry>> entries) {
        Owner owner = excess.element().flatMap(topology::find).map(element -> new Owner(SourceEntry.Kind.CIB_OBJECT, element.name()))
                .orElse(Owner.CLUSTER);
        List<SourceEntry> own = entries.getOrDefault(owner, List.of());
        Optional<SourceEntry> entry = Stream.concat(own.stream().filter(each -> each.option().equals(excess.key())),
                own.stream().filter(SourceEntry::isStart)).findFirst();
        FileProblem problem = new FileProblem(Severity.ERROR, entry.map(SourceEntry::line).orElse(0), 0, excess.message());
        return entry.map(SourceEntry::file).filter(other -> !other.equals(file)).map(problem::in).orElse(problem);
    }

    private Cluster read(XmlCib cib) {
        for (Object child : cib.children) {
            if (child instanceof XmlCib.Configuration configuration) {
                configuration.children.forEach(this::readSection);
                noteAttributes(configuration);
            } else {
                reading.note("The element <" + Fragments.of(child).name() + "> outside <configuration> is not imported.");
            }
        }
        return new Cluster("", Corosync.DEFAULT, Optional.empty(), properties, resourceDefaults, operationDefaults,
                Optional.ofNullable(cib.validateWith), cib.otherAttributes(), CibSections.remembered(List.copyOf(present), used))
                .withImportedCib(true);
    }

    private void readSection(Object section) {
        switch (section) {
            case XmlCib.CrmConfig config -> readSets(config, XmlSets.PropertySet.class, properties, CibIds::properties);
            case XmlCib.ResourceDefaults defaults -> readSets(defaults, XmlSets.MetaAttributes.class, resourceDefaults,
                    index -> CibIds.set(defaults.element(), "meta_attributes", index));
            case XmlCib.OperationDefaults defaults -> readSets(defaults, XmlSets.MetaAttributes.class, operationDefaults,
                    index -> CibIds.set(defaults.element(), "meta_attributes", index));
            case XmlCib.Nodes nodes -> elements.addAll(new NodeReading(reading).read(nodes));
            case XmlCib.Resources resources -> elements.addAll(new ResourceReading(reading).read(resources));
            case XmlCib.Constraints constraints -> elements.addAll(new ConstraintReading(reading).read(constraints));
            case XmlCib.FencingTopology topology -> elements.addAll(new FencingReading(reading).read(topology));
            case XmlCib.Tags tags -> elements.addAll(new AdministrationReading(reading).read(tags));
            case XmlCib.Acls acls -> elements.addAll(new AdministrationReading(reading).read(acls));
            case XmlCib.Alerts alerts -> elements.addAll(new AlertReading(reading).read(alerts));
            default -> {
                readForeignSection(section);
                return;
            }
        }
        noteAttributes((XmlObject) section);
        notePresent(((XmlObject) section).element(), !((XmlObject) section).children.isEmpty());
    }

    private void notePresent(String section, boolean inUse) {
        present.add(section);
        if (inUse) {
            used.add(section);
        }
    }

    private <S extends XmlSets.NvSetObject> void readSets(XmlObject section, Class<S> kind, List<NvSet> into, IntFunction<String> ids) {
        into.addAll(new SetReading(reading).sets(section, kind, ids));
        section.children.stream().filter(child -> !kind.isInstance(child))
                .forEach(child -> elements.add(reading.unmodelled(section.element(), child)));
    }

    private void readForeignSection(Object section) {
        XmlElement element = Fragments.of(section);
        notePresent(element.name(), !element.children().isEmpty());
        element.children().forEach(child -> elements.add(reading.unmodelled(element.name(), child)));
        if (!element.attributes().isEmpty()) {
            noteAttributes(element.name());
        }
    }

    private void noteAttributes(XmlObject section) {
        if (section.id != null || !section.others.isEmpty()) {
            noteAttributes(section.element());
        }
    }

    private void noteAttributes(String section) {
        reading.note("The attributes of <" + section + "> are not imported.");
    }
}
