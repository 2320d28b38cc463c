package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.software.UnknownPlatform;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.Exporter;
import org.quorate.export.InitialDefaults;
import org.quorate.export.RuntimeNotes;
import org.quorate.export.SelectionGaps;
import org.quorate.export.WatchdogNotice;
import org.quorate.export.cib.CibElements;
import org.quorate.export.pcs.command.Adapted;
import org.quorate.export.pcs.command.PcsPlan;
import org.quorate.export.pcs.command.PcsPlanner;
import org.quorate.export.pcs.command.PcsRefusals;
import org.quorate.export.pcs.command.PcsVersion;
import org.quorate.export.pcs.command.RunTime;
import org.quorate.export.pcs.command.Secrets;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.model.Topology;

/// A design as a bash script that builds the cluster with pcs 0.10, 0.11 or 0.12: `plain` has nothing but pcs's commands, `guarded` shows
/// a plan and asks. A section of the CIB or selected elements come as an [Excerpt].
public final class PcsExporter implements Exporter {
    private static final String PLAIN = "plain";
    private static final String GUARDED = "guarded";

    @Override
    public String format() {
        return "pcs";
    }

    @Override
    public boolean printsVerdict(ExportOptions options) {
        return !options.isPartial();
    }

    @Override
    public ExportResult export(Design written, ExportOptions options) {
        StoredPasswords stored = new StoredPasswords(List.of(written));
        Design design = stored.asSecrets(written);
        Adapted adapted = Adapted.of(InitialDefaults.addedTo(design, options), options.target());
        PcsVersion version = adapted.version();
        Topology exported = RunTime.without(adapted.design().topology());
        List<LeftOut> gaps = SelectionGaps.of(design.topology(), options.select(), Set.copyOf(options.select()));
        PcsPlan plan = plan(adapted.design(), version, Stream.concat(gaps.stream(), adapted.leftOut().stream()).toList());
        boolean embedsCib = embedsCib(options);
        if (options.isPartial()) {
            CibElements stated = ExistingObjectCheck.stated(design, adapted.design().withTopology(exported));
            return new Excerpt(plan, version, options, stored).render(exported, stated, InitialDefaults.areReplaced(design, options));
        }
        List<String> refusals = new ArrayList<>(options.target().isPresent() ? List.of() : UnknownPlatform.warnings(design.topology()));
        plan.setup().ifPresent(_ -> refusals.addAll(PcsRefusals.ofLinks(exported, version)));
        refusals.addAll(PcsRefusals.of(exported, plan.parts(), embedsCib ? "pcs would refuse" : PcsRefusals.WILL_REFUSE));
        Optional<EmbeddedCib> embedded = embedsCib
                ? Optional.of(new EmbeddedCib(CibElements.of(adapted.design().withTopology(exported), ExportOptions.DEFAULT))) : Optional.empty();
        ExportResult script = switch (options.style().orElse(GUARDED)) {
            case PLAIN -> new PlainScript(plan, version, design, options, refusals, stored)
                    .render(WatchdogNotice.unchecked(exported, options),
                            CibElements.of(adapted.design().withTopology(exported), ExportOptions.DEFAULT).root());
            case GUARDED -> new GuardedScript(plan, version, design, options, refusals, embedded, stored)
                    .render(WatchdogNotice.checked(exported, "--confirm-watchdog"));
            case String other -> throw new IllegalArgumentException("The pcs script style " + other + " does not exist. Use " + GUARDED + " or " + PLAIN);
        };
        return script.withWarnings(refusals);
    }

    @Override
    public Optional<String> caution(Design design, ExportOptions options) {
        return options.section().equals(Optional.of("nodes")) ? RuntimeNotes.lostState(design.topology(), options)
                : Excerpt.caution(design.topology(), options);
    }

    /// Whether the options ask for a whole script in the guarded style, which is the only one that has a [Runner].
    public static boolean isGuarded(ExportOptions options) {
        return !options.isPartial() && options.style().orElse(GUARDED).equals(GUARDED);
    }

    private static boolean embedsCib(ExportOptions options) {
        if ((options.build().isPresent() || options.runner().isPresent()) && !isGuarded(options)) {
            throw new IllegalArgumentException("%s applies only to a whole pcs script in the guarded style. Remove it, or remove %s.".formatted(
                    options.build().isPresent() ? "--build" : "--runner",
                    options.section().isPresent() ? "--section" : options.isPartial() ? "--select" : "--style"));
        }
        return switch (options.build().orElse("pcs")) {
            case "pcs" -> false;
            case "cib" -> true;
            case String other -> throw new IllegalArgumentException("The build mode " + other + " does not exist. Use --build pcs or --build cib.");
        };
    }

    /// The variables in which the script expects the secrets of a design.
    public Secrets secrets(Design design) {
        return plan(design).secrets();
    }

    PcsPlan plan(Design design) {
        return plan(design, Adapted.versionOf(design, Optional.empty()), List.of());
    }

    private PcsPlan plan(Design design, PcsVersion version, List<LeftOut> changed) {
        Topology exported = RunTime.without(design.topology());
        List<LeftOut> more = Stream.concat(changed.stream(), RunTime.leftOut(design.topology()).stream()).toList();
        return new PcsPlanner(exported, CibElements.of(design.withTopology(exported), ExportOptions.DEFAULT), version).plan(more);
    }
}
