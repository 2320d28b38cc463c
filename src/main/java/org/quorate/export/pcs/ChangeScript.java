package org.quorate.export.pcs;

import static org.quorate.export.pcs.command.ScriptText.INDENTATION;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AttributeWriterTable;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.cib.XmlElement;
import org.quorate.cib.XmlText;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.InitialDefaults;
import org.quorate.export.WatchdogNotice;
import org.quorate.export.change.AttributeStages;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.RemovedNodes;
import org.quorate.export.change.UnknownImpact;
import org.quorate.export.cib.CibElements;
import org.quorate.export.cib.PacemakerTarget;
import org.quorate.export.pcs.command.Adapted;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlan.Part;
import org.quorate.export.pcs.command.PcsPlanner;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.Roles;
import org.quorate.export.pcs.command.RunTime;
import org.quorate.export.pcs.command.ScriptText;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.export.pcs.command.Spelling;
import org.quorate.export.pcs.command.Step;
import org.quorate.model.Bundle;
import org.quorate.model.Constraint;
import org.quorate.model.Design;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Writes the change script: the pcs commands that lead from one design to another, followed by the [Runner], which applies them.
public final class ChangeScript {
    private static final String BACK = "back";
    private static final List<Part> ONLY_LEFTOVERS = List.of(new Part("", "The runner deletes what is left of REMOVED_NODES", List.of()));

    private final Design after;
    private final List<String> unknownImpact;
    private final List<OperatorSetting> kept;
    private final List<OperatorSetting> ended;
    private final Renames renames;
    private final RemovedNodes removedNodes;
    /// the keys of the settings that the runner does not write back
    private final List<String> withheld;
    private final List<String> paused;
    private final ExportOptions options;
    private final ManualSteps manualSteps;
    private final StepList steps;
    private final PcsVersion version;
    private final PcsPlan whole;
    /// in words, with its present name
    private final String cluster;
    private final List<Part> parts;
    /// what must wait for the nodes that leave after the push
    private final List<Part> afterRemoval;
    private final AttributeStages stages;
    private final List<String> ownWriters;
    private final List<String> secretParameters;
    private final Optional<JoinText> join;
    private final CorosyncChange corosync;
    private final ScsiDeviceUpdates disks;
    private final Secrets secrets;
    private final Spelling spelling;
    private final ScriptText text = new ScriptText();
    private final RunnerCall runner;
    private final StoredPasswords stored;

    private ChangeScript(Design earlier, Design later, List<ObjectChange> changes, List<OperatorSetting> kept,
            Optional<Observed> status, ExportOptions options) {
        stored = new StoredPasswords(List.of(earlier, later));
        Design before = stored.asSecrets(earlier);
        after = stored.asSecrets(later);
        List<OperatorSetting> endedBySteps = OperatorSettings.endedBySteps(kept, before, after, status);
        this.kept = kept.stream().filter(each -> !isAmong(endedBySteps, each)).toList();
        disks = ScsiDeviceUpdates.between(before.topology(), after.topology(), status);
        Design withoutKept = disks.duringPush(OperatorSettings.hide(kept, before));
        Design deployed = OperatorSettings.keep(kept, after);
        ended = OperatorSettings.missingIn(deployed, before).stream().filter(each -> !isAmong(kept, each)).toList();
        renames = Renames.between(Facts.of(before.topology()), Facts.of(after.topology()));
        removedNodes = RemovedNodes.between(before.topology(), after.topology());
        this.options = options;
        runner = new RunnerCall(text, options.runner());
        unknownImpact = UnknownImpact.of(changes, earlier.topology(), later.topology()).sentence().stream().toList();
        version = Adapted.versionOf(after, options.target());
        Side old = side(withoutKept);
        Design wanted = disks.duringPush(after);
        Side now = side(wanted);
        whole = now.plan();
        cluster = (before.topology().cluster().name().isBlank() ? whole : old.plan()).cluster();
        corosync = new CorosyncChange(before, after, version);
        Map<String, List<String>> joining = corosync.joining();
        Design toPush = corosync.leavesLast() ? LeavingNodesDesign.meanwhile(withoutKept, wanted, corosync.departure()) : wanted;
        Side pushed = corosync.leavesLast() ? side(toPush) : now;
        afterRemoval = corosync.leavesLast() ? parts(pushed, now, RenamedProperties.NONE) : List.of();
        Side meanwhile = joining.isEmpty() ? old : side(JoiningNodesDesign.meanwhile(withoutKept, toPush, joining.keySet()));
        List<Part> first = joining.isEmpty() ? List.of()
                : JoinText.withLevelsAsXml(parts(old, meanwhile, RenamedProperties.NONE), meanwhile, joining.keySet());
        List<Part> edits = parts(meanwhile, pushed, RenamedProperties.between(withoutKept, PacemakerTarget.applied(after, options
                .target())));
        parts = edits.isEmpty() && !removedNodes.leftovers().isEmpty() ? ONLY_LEFTOVERS : edits;
        stages = new AttributeStages(Facts.of(before.topology()), Facts.of(deployed.topology()));
        ownWriters = AttributeWriterTable.own(List.of(before.topology(), after.topology()));
        secretParameters = Stream.concat(old.secretParameters(), now.secretParameters()).distinct().toList();
        secrets = PcsPlanner.secrets(Stream.of(first, parts, afterRemoval).flatMap(List::stream).toList());
        spelling = Spelling.change(secrets, version);
        join = joining.isEmpty() ? Optional.empty()
                : Optional.of(new JoinText(first, entries(old, now, joining.keySet()), corosync, spelling));
        RemoteNodeSteps remotes = remoteNodeSteps(before, deployed, options.target());
        manualSteps = new ManualSteps(before, deployed, status, corosync, () -> !parts.isEmpty(), remotes.all());
        steps = StepList.of(before.info(), deployed, variant -> variant.info().equals(deployed.info()) ? manualSteps
                : new ManualSteps(before, variant, status, corosync, () -> !parts.isEmpty(), remotes.all()));
        withheld = withheld(withoutKept, remotes);
        paused = remotes.pausedResources();
    }

    private static boolean isAmong(List<OperatorSetting> settings, OperatorSetting setting) {
        return settings.stream().anyMatch(each -> each.key().equals(setting.key()));
    }

    private static RemoteNodeSteps remoteNodeSteps(Design before, Design after, Optional<String> target) {
        return new RemoteNodeSteps(exported(Adapted.like(after, before, target), after).topology(),
                exported(Adapted.of(after, target), after).topology());
    }

    /// Besides the settings that end, the commands manage the old design's own bans and moves. And a resource that a manual step disables
    /// must start under its new name, for which no later step enables it.
    private List<String> withheld(Design before, RemoteNodeSteps remotes) {
        Set<String> keys = new LinkedHashSet<>();
        ended.forEach(setting -> keys.add(setting.key()));
        before.topology().all(LocationConstraint.class).filter(Constraint::isLeftByCommand)
                .forEach(constraint -> keys.add(OperatorSettings.key(constraint)));
        for (String resource : remotes.disabledResources()) {
            if (renames.resources().containsKey(resource)) {
                keys.add(new SettingOwner(SettingOwner.Kind.RESOURCE, resource).key(OperatorSettings.TARGET_ROLE));
            }
        }
        return List.copyOf(keys);
    }

    /// What is left out of it is work for hands.
    ///
    /// @param changes what differs between the two
    /// @throws IllegalArgumentException if pcs has no such target
    public static ExportResult of(Design before, Design after, List<ObjectChange> changes, ExportOptions options) {
        return of(before, after, changes, List.of(), Optional.empty(), options);
    }

    /// @param kept the settings of operators in `before` that the script leaves to the runner
    public static ExportResult of(Design before, Design after, List<ObjectChange> changes, List<OperatorSetting> kept,
            Optional<Observed> status, ExportOptions options) {
        return new ChangeScript(InitialDefaults.sharedWith(after, before), InitialDefaults.sharedWith(before, after), changes, kept,
                status, options).render();
    }

    /// Returns the numbered steps of the header.
    public static StepList steps(Design before, Design after, List<ObjectChange> changes, Optional<Observed> status) {
        return StepList.of(before.info(), after, variant -> procedure(before, variant, changes, status));
    }

    /// The commands for the CIB take longest, and only changes of other elements, such as node entries, can lack them.
    private static ManualSteps procedure(Design before, Design after, List<ObjectChange> changes, Optional<Observed> status) {
        List<ObjectChange> ofCib = changes.stream().filter(change -> change.part() == ObjectChange.Part.CIB).toList();
        boolean updatesDisks = !ScsiDeviceUpdates.between(before.topology(), after.topology(), status).isEmpty();
        BooleanSupplier pushes = () -> !updatesDisks && ofCib.stream().anyMatch(change -> change.key().type() != ObjectKey.Type.OTHER)
                || !ofCib.isEmpty() && !new ChangeScript(before, after, changes, List.of(), status, ExportOptions.DEFAULT).parts.isEmpty();
        return new ManualSteps(before, after, status, CorosyncChange.of(before, after), pushes,
                remoteNodeSteps(before, after, Optional.empty()).all());
    }

    /// The earlier configuration after the script and its manual steps have stopped what must stop first; empty if nothing must.
    public static Optional<Topology> beforeThePush(Topology before, Topology after) {
        RemoteNodeSteps remotes = new RemoteNodeSteps(before, after);
        List<String> disabled = remotes.disabledResources();
        List<String> released = new ArrayList<>(remotes.releasedVms());
        // If the runner stops anything first, removed guest nodes go with it, so that no service moves there.
        if (!released.isEmpty() || before.all(Resource.class).anyMatch(resource -> isLeaving(resource, after))) {
            released.addAll(remotes.retiredVms());
        }
        List<Resource> changed = new ArrayList<>();
        for (Resource resource : before.all(Resource.class).toList()) {
            if (isLeaving(resource, after) || disabled.contains(resource.name())) {
                changed.add(resource
                        .withMetaAttributes(NvSet.with(resource.metaAttributes(), "target-role", Optional.of(Value.of("Stopped")))));
            } else if (released.contains(resource.name())) {
                changed.add(resource.withMetaAttributes(NvSet.with(resource.metaAttributes(), "remote-node", Optional.empty())));
            }
        }
        return changed.isEmpty() ? Optional.empty() : Optional.of(before.withElements(before.elements().with(changed)));
    }

    private static boolean isLeaving(Resource resource, Topology after) {
        boolean isService = resource instanceof Bundle || resource instanceof Primitive primitive && !after.isFenceDevice(primitive);
        return isService && after.named(resource.getClass(), resource.name()).isEmpty();
    }

    private Side side(Design design) {
        Design exported = exported(Adapted.like(after, design, options.target()), after);
        CibElements cib = CibElements.of(exported, ExportOptions.DEFAULT);
        return Side.of(exported.topology(), new PcsPlanner(exported.topology(), cib, version).plan(List.of()), cib);
    }

    private static Design exported(Adapted adapted, Design after) {
        return adapted.design().withTopology(RunTime.without(adapted.design().topology(), after.topology()));
    }

    private List<Part> parts(Side old, Side now, RenamedProperties renamed) {
        ResourceChanges resources = new ResourceChanges(old, now, version);
        ObjectChanges objects = new ObjectChanges(old, now, resources.lost(), version);
        SettingChanges settings = new SettingChanges(old, now);
        List<Part> all = new ArrayList<>();
        all.add(new Part("", "Remove objects (some are created again below)",
                Stream.concat(objects.removals().stream(), resources.removals().stream()).toList()));
        all.add(new Part("", "Properties and defaults",
                Stream.of(settings.properties(renamed.names()), renamed.steps(), settings.resourceDefaults(), settings.operationDefaults())
                        .flatMap(List::stream).toList()));
        all.add(new Part("", "Templates", resources.templates()));
        all.add(new Part("", "Resources", Stream.concat(resources.changes().stream(), resources.oldTemplates().stream()).toList()));
        all.add(new Part("", "Node attributes and utilization", settings.nodes()));
        all.addAll(objects.parts());
        return all.stream().filter(part -> !part.steps().isEmpty()).toList();
    }

    /// with ids that no node of the earlier design has
    private static List<Step> entries(Side old, Side now, Set<String> names) {
        Set<String> taken = old.plan().nodes().stream().map(PcsPlan.Member::id).collect(Collectors.toSet());
        return now.plan().nodes().stream().filter(node -> names.contains(node.name())).<Step>map(node -> {
            Map<String, String> attributes =
                    new TreeMap<>(Map.of("id", taken.contains(node.id()) ? node.name() : node.id(), "uname", node.name()));
            return new Step.Insert("nodes", XmlText.of(new XmlElement("node", attributes, List.of())).strip(),
                    "a node that has not joined", List.of());
        }).toList();
    }

    private ExportResult render() {
        List<String> functions = manualSteps.functions();
        head();
        if (functions.isEmpty()) {
            text.lines("\ngrep '^#  ' \"$0\"; exit 2");
            return text.result(manualSteps.asLeftOut(steps.manual()));
        }
        variables(functions);
        disks.write(text, spelling);
        new CorosyncText(corosync, text, spelling).write(afterRemoval);
        if (!parts.isEmpty()) {
            join.ifPresent(nodes -> nodes.write(text));
            text.function("configuration", () -> {
                join.ifPresent(nodes -> nodes.catchUp(text));
                text.parts(parts, spelling, INDENTATION);
                text.inside(parts.equals(ONLY_LEFTOVERS) ? List.of("true") : List.of());
            });
        }
        runner.end();
        return text.result(manualSteps.asLeftOut(steps.manual()));
    }

    /// What prevents harm comes before the first command.
    private void head() {
        ChangeHeader header = new ChangeHeader(text, corosync, stored.toSupply(secrets));
        header.writeTitle(after.info(), "Changes the %s with pcs %s.".formatted(cluster, version.number()), options, unknownImpact);
        header.writeSteps(steps.all());
        text.list("The new tasks of the design. Where a step covers a task, follow the step:", steps.countedTasks());
        header.writeSettings(ended, kept);
        text.paragraph(WatchdogNotice.checked(after.topology(), "CONFIRM_WATCHDOG=yes"));
        text.paragraph(stages.description());
        text.list("Goals (simulated):", options.goals());
        text.errorsAfterChange(options.findings());
    }

    private void variables(List<String> functions) {
        text.line("#");
        runner.describe();
        text.comment("In configuration, 'new' runs pcs on a copy of the CIB. The runner provides build, push, verify and back.");
        runner.begin();
        runner.variable("CLUSTER", whole.clusterName());
        runner.variable("BUILD", "change");
        runner.array("FUNCTIONS", Stream.concat(functions.stream(), parts.isEmpty() ? Stream.empty() : Stream.of(BACK)));
        runner.array("SECRETS", secrets.names().stream());
        stored.write(text, secrets);
        runner.harmlessNames(stored.harmlessNames());
        runner.array("HIDDEN", secretParameters.stream());
        runner.array("RENAMED", renames.words().stream());
        runner.array("REMOVED_NODES", removedNodes.names().stream());
        runner.array("NEW_NODES", corosync.joining().keySet().stream());
        runner.array("PAUSED", paused.stream());
        runner.array("ENDED", withheld.stream());
        runner.ownWriters(ownWriters);
        if (version.hasRoleVariables() && Stream.concat(parts.stream(), join.stream().flatMap(nodes -> nodes.parts().stream()))
                .flatMap(part -> part.steps().stream()).anyMatch(PcsPlan::hasRole)) {
            Roles.VARIABLES.forEach(text::line);
        }
    }
}
