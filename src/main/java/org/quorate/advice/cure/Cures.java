package org.quorate.advice.cure;

import java.util.List;
import org.quorate.simulate.goal.cause.CauseChain;

/// The changes for one kind of cause. Without any, the page of GOAL-01 says what the owner must decide.
///
/// @param cures     remove the cause
/// @param waysRound leave the cause, and avoid its effect. They are advised only if no cure is safe and complete
public record Cures(List<Cure> cures, List<Cure> waysRound) {

    /// Shortens a recovery without any drawback, so advice with little time to spare includes it.
    public static final Cure FREE_TIME_SAVER = new FenceTogether();

    private static final Cure FINDING = new FixFinding(true);
    private static final Cure CERTAIN_FIX = new FixFinding(false);

    public static Cures of(CauseChain.Kind kind) {
        return switch (kind) {
            case DEPENDENCY -> new Cures(List.of(new MovePowerCord(), CERTAIN_FIX, new SecondSupply(), new SecondFeed(),
                    new ReplicateDisks(), new MoveData(), new MirrorStorage(), new MoveDependency(), new SecondPath(), new AddSwitch(),
                    new FenceBySbdDisk(), new TwoRooms()), List.of(FINDING));
            case WITNESS -> new Cures(List.of(new MoveWitness(), new TwoRooms()), List.of());
            case PATH -> new Cures(List.of(new MovePowerCord(), CERTAIN_FIX, new UseRedundantAddress(), new MoveCable(), new SecondSupply(),
                    new SecondFeed(), new AddGateway(), new PairSwitches(), new SecondPath(), new AddSwitch(), new AddLink(),
                    new AddSiteLink(), new MonitorPath(), new MoveDependency()), List.of(FINDING, new AddQuorumDevice(),
                            new MoveQuorumDevice(), new AllowElsewhere(), new FenceBySbdDisk(), new FenceByWatchdog(), new TwoRooms()));
            case PORT -> new Cures(List.of(CERTAIN_FIX, new UseRedundantAddress(), new SecondPath(), new AddLink(), new MonitorPath()),
                    List.of(FINDING));
            case QUORUM -> new Cures(List.of(new MovePowerCord(), CERTAIN_FIX, new SecondSupply(), new SecondFeed(), new MoveDependency(),
                    new AddSiteLink(), new MoveCable(), new SecondPath(), new AddSwitch(), new MoveQuorumDevice(), new AddOmittedNode(),
                    new AddQuorumDevice(), new KeepDeviceVotes(), MoveHost.WITHIN_SITE, new SpreadOverRacks(), new TwoRooms()),
                    List.of(MoveHost.TO_OTHER_SITE, FINDING, new AddNode()));
            case FENCING -> new Cures(List.of(new MovePowerCord(), new UseSpareDevice(), new AddFenceDevice(), FINDING, new AwaitWatchdog(),
                    new FenceTogether(), new SecondSupply(), new SecondFeed(), new FenceBySbdDisk(), new FenceByWatchdog(), new TwoRooms(),
                    new AddQuorumDevice(), new UseRedundantAddress(), new MoveCable(), new SecondPath(), new AddSwitch(), new AddLink(),
                    new AddSiteLink(), new MoveDependency()), List.of());
            case NODES, INSTANCES -> new Cures(List.of(new MovePowerCord(), CERTAIN_FIX, new CorrectAttribute(), new SecondSupply(),
                    new SecondFeed(), MoveHost.WITHIN_SITE, new SpreadOverRacks(),
                    new MoveDependency(), new UseRedundantAddress(), new MoveCable(), new AddOmittedNode()),
                    List.of(new AllowElsewhere(), MoveHost.TO_OTHER_SITE, FINDING, new AddNode()));
            case BAN -> only(new RemoveBan());
            case CAPACITY, STRATEGY -> new Cures(List.of(FINDING, new CorrectAttribute(), new PlaceBySize(), AddCapacity.MEMORY,
                    new AddOmittedNode(), new AddNode()),
                    List.of(AddCapacity.OTHER));
            case THRESHOLD -> only(new RaiseThreshold());
            case REPLICA -> new Cures(List.of(FINDING, new AddStandby()), List.of());
            case DATA_LOSS -> new Cures(List.of(new ReplicateSynchronously(), new AddStandby()), List.of());
            case RACE -> new Cures(List.of(new DelayFencing(), new AddQuorumDevice()), List.of());
            case TIME -> new Cures(List.of(FINDING, new FenceTogether(), new ShortenMonitor(), new SkipRetries()),
                    List.of(new MovePowerCord(), new UseRedundantAddress(), new MoveCable(), new SecondSupply(), new SecondFeed(),
                            new SecondPath(), new AddSwitch()));
            case FAILBACK -> new Cures(List.of(new RaiseStickiness(), FINDING), List.of());
            case WAIT_FOR_ALL -> new Cures(List.of(new AddOmittedNode(), new AddQuorumDevice()), List.of(FINDING, new AddNode()));
            case CONSTRAINT -> new Cures(List.of(FINDING), List.of(new CorrectAttribute(), new AllowElsewhere(), new AddOmittedNode(),
                    new AddNode()));
            case TWO_WRITERS -> new Cures(List.of(FINDING), List.of(new EnableFencing()));
            case FAULT, SETTING, TIMEOUT, RESTART, START_CIRCLE, RESOURCE, WAITS_FOR_REPLICAS -> only(FINDING);
        };
    }

    private static Cures only(Cure cure) {
        return new Cures(List.of(cure), List.of());
    }

    /// Whether Quorate has a cure of its own, besides the fixes that findings may offer.
    public boolean hasOwnCure() {
        return cures.stream().anyMatch(cure -> !(cure instanceof FixFinding));
    }
}
