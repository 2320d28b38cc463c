package org.quorate.rules.operation;

import java.util.List;
import org.quorate.rules.Rule;

/// The rules on operation.
public final class OperationRules {

    private OperationRules() {
    }

    public static List<Rule> all() {
        return List.of(
                new Ops01NoLeftovers(),
                new Ops02KnownProperties(),
                new Ops03NoMovesLeft(),
                new Ops04StartFailures(),
                new Ops05RecheckForDates(),
                new Ops06PendingNodes(),
                new Ops07CutOffNodesPanic(),
                new Ops08DrbdIsInSync(),
                new Ops09NumbersOfPacemaker(),
                new Ops10SecretsAreNamed(),
                new Ops11KnownWords(),
                new Ops12OptionsInTheirPlace(),
                new Ops13FailuresAreRecovered(),
                new Ops14NothingStartsTwice(),
                new Ops15OneValueForAnOption(),
                new Ops16IpcLimit(),
                new Ops17NoRuntimeCopies(),
                new Ops18SupportedFeatures(),
                new Ops19ShippedSoftware(),
                new Ops20NoDeprecatedSettings(),
                new Ops21KnownPlatform(),
                new Ops22TargetFitsPlatform(),
                new Ops23PathsFitPlatform());
    }
}
