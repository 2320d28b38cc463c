package org.quorate.simulate.prevention;

import java.util.List;

/// Every remedy there is, those first that cost least.
final class Countermeasures {

    static final List<Countermeasure> ALL = List.of(new BreakTies(), new KeepLastMan(), new DelayFencing(), new FenceTogether(), new UseSpareDevice(), new AddFenceDevice(), new AllowElsewhere(),
            new MonitorPath(), new AwaitWatchdog(), new MoveCable(), new MovePowerCord(),
            new AddLink(), new PowerController(), new SecondFeed(), new FenceByWatchdog(),
            new AddSiteLink(), new AddRoom(), new AddQuorumDevice(), new MoveQuorumDevice(), new MoveHost(),
            new MoveDependency(),
            new SecondPath(), new MirrorStorage(), new SkipRetries(), new KeepDeviceVotes(), new RemoveBan(), new ShortenMonitor(),
            new RaiseStickiness());

    private Countermeasures() {
    }
}
