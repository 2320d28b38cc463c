package org.quorate.rules.resources;

import java.util.List;
import org.quorate.rules.Rule;

/// The rules on resources and constraints.
public final class ResourceRules {

    private ResourceRules() {
    }

    public static List<Rule> all() {
        return List.of(
                new Res01OrderingCycle(),
                new Res02ContradictingColocation(),
                new Res03MutualColocation(),
                new Res04UnknownResource(),
                new Res05UnknownNode(),
                new Res06OptInNeedsRules(),
                new Res07SeveralInstancesPerNode(),
                new Res08PromotableHasRoles(),
                new Res09Interleave(),
                new Res10ApartAfterLoss(),
                new Res11OrderIsNotColocation(),
                new Res12RepeatedOperation(),
                new Res13Stickiness(),
                new Res14FailureTimeout(),
                new Res15ExclusiveElsewhere(),
                new Res16ProbeLoad(),
                new Res17OneDomainTwice(),
                new Res18EmptyGroup(),
                new Res19LookedForInVain(),
                new Res20KnownParameters(),
                new Res21RequiredParameters(),
                new Res22RunsNowhere(),
                new Res23TimeToStartAndStop(),
                new Res24Monitored(),
                new Res25OneAddressOnce(),
                new Res26BesidePromoted(),
                new Res27LockManagerFirst(),
                new Res28SomewhereElseToGo(),
                new Res29PromotedRoleExists(),
                new Res30NotificationsAreOn(),
                new Res31HypervisorOutlivesGuest(),
                new Res32PromotedBeforeUse(),
                new Res33CloneFollowsOne(),
                new Res34ColocationHasAScore(),
                new Res35ReportsMoveNothing(),
                new Res36GaleraNamesNodes(),
                new Res37ApartAgain(),
                new Res38RunsWhereItsFilesAre(),
                new Res39LocksOutliveFailover(),
                new Res40NamesInResources(),
                new Res41FollowsThePromotion(),
                new Res42StaysWhenNodesReturn(),
                new Res43ToldByEachNode(),
                new Res44WhereItsAddressIs(),
                new Res45WaitsForTheWay(),
                new Res46AgentsAcceptIt(),
                new Res47StartsAfterWhatItUses(),
                new Res48MeasuredToAnEnd(),
                new Res49OneThingOnce(),
                new Res50OperationsDoTheirWork(),
                new Res51MigrationIsPossible(),
                new Res52AddressLeadsToService(),
                new Res53ReplicasHaveAMajority(),
                new Res54BindMountsStopAlone(),
                new Res55ServedTogether(),
                new Res56CompanionsAreThere(),
                new Res57ClonesFitTheirUse(),
                new Res58ConstraintsHaveAnEffect(),
                new Res59ServersWaitForFiles(),
                new Res60PingAsksOutside(),
                new Res61GroupsHoldOneService(),
                new Res62SapRecovers(),
                new Res63AnotherCanBePromoted(),
                new Res64SharedFollowsNoUser(),
                new Res65DependentsCanFollow(),
                new Res66StateStaysWithTheHost(),
                new Res67StorageIsAccessible(),
                new Res68ReplicasAreConsistent(),
                new Res69MountSurvivesItsUser());
    }
}
