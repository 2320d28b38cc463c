package org.quorate.simulate;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.cib.XmlElement;
import org.quorate.simulate.schedule.FreshStart;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.Startup;
import org.quorate.simulate.whatif.fencing.PendingRecovery;

/// The state that views show and predictions begin with: a fresh start, or the imported [Status] after its pending actions,
/// as far as their fencing can succeed.
public final class StartState {

    /// The name of the state in a CIB's status.
    public static final String AS_FOUND = "As found";
    /// The name of a fresh start.
    public static final String ALL_NODES_UP = "All nodes up";

    private final Facts facts;
    private final Optional<Status> status;

    private record Health(boolean isGood) {}

    private StartState(Facts facts) {
        this.facts = facts;
        status = facts.observed().filter(Status.class::isInstance).map(Status.class::cast);
    }

    public static StartState of(Facts facts) {
        return new StartState(facts);
    }

    public boolean isImported() {
        return status.filter(each -> !each.onlyIfHealthy() || isHealthy(each)).isPresent();
    }

    public String name() {
        return isImported() ? AS_FOUND : ALL_NODES_UP;
    }

    /// The placement that views show for this state. As found, nothing is recovered yet; [Placement#estimate] is the result of that.
    public Placement present() {
        return showsFound() ? found().orElseThrow() : Placement.estimate(facts);
    }

    /// Whether views show the placement of the status. They show the effect of an edit instead, unless a recovery is pending.
    public boolean showsFound() {
        return isImported() && status.filter(known -> !known.isEdited() || recovery(known).hasFailure()).isPresent();
    }

    /// Names the state for a legend.
    public String caption() {
        return isImported() && !showsFound() ? AS_FOUND + ", with your changes applied" : name();
    }

    /// Where the status has each instance, even if a fresh start replaces it; empty without a status.
    public Optional<Placement> found() {
        return recovery().map(PendingRecovery::status)
                .map(reported -> facts.keep(Placement.class, AS_FOUND, () -> Placement.present(reported)));
    }

    /// What the status leaves to be done, even if a fresh start replaces it; empty without a status.
    public Optional<PendingRecovery> recovery() {
        return status.map(this::recovery);
    }

    private PendingRecovery recovery(Status known) {
        return facts.keep(PendingRecovery.class, () -> PendingRecovery.of(facts, known.cib()));
    }

    /// Whether a node is down, something has failed, or other resources run than after a fresh start.
    public boolean isDegraded() {
        return isImported() && status.filter(this::isHealthy).isEmpty();
    }

    /// Empty for a fresh start.
    public Optional<LiveClusterState> imported() {
        return status.filter(_ -> isImported()).map(this::live);
    }

    /// The status that a fresh start has replaced.
    public Optional<LiveClusterState> replaced() {
        return status.filter(_ -> !isImported()).map(this::live);
    }

    public Startup startup() {
        return imported().map(LiveClusterState::start).orElseGet(() -> FreshStart.of(facts).startup());
    }

    Placement placement() {
        return imported().map(StartState::placement).orElseGet(() -> placement(FreshStart.of(facts)));
    }

    private static Placement placement(FreshStart fresh) {
        return Placement.of(fresh.problem(), fresh.startup().assignment());
    }

    private static Placement placement(LiveClusterState live) {
        return Placement.of(live.problem(), live.start().assignment());
    }

    /// Names the state for a command that uses only a healthy status.
    public String notice() {
        return isImported() ? "Failure predictions begin with the imported status."
                : "Failure predictions begin with a fresh start, because not all nodes and resources are healthy in the imported status.";
    }

    private LiveClusterState live(Status known) {
        return facts.keep(LiveClusterState.class, () -> recovery(known).completed());
    }

    private boolean isHealthy(Status known) {
        return facts.keep(Health.class, () -> new Health(!hasTrouble(known.cib()) && live(known).down().isEmpty()
                && recovery(known).fencing().isEmpty() && recovery(known).status().withoutPrimary().isEmpty()
                && running(placement(live(known))).equals(running(placement(FreshStart.unblocked(facts)))))).isGood();
    }

    private static Set<String> running(Placement placement) {
        return placement.nodes().keySet().stream().filter(instance -> placement.node(instance).isPresent()).collect(Collectors.toSet());
    }

    /// Finds fail counts, and standby or maintenance until the next start.
    private static boolean hasTrouble(XmlElement element) {
        String name = element.attribute("name").orElse("");
        boolean isSet = !Set.of("0", "off", "false").contains(element.attribute("value").orElse("0"));
        return (isSet && (name.startsWith("fail-count-") || name.equals("standby") || name.equals("maintenance")))
                || element.children().stream().filter(child -> !child.name().equals("configuration")).anyMatch(StartState::hasTrouble);
    }
}
