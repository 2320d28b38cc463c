package org.quorate.rules.network;

import java.util.List;
import org.quorate.rules.Rule;

/// The rules on corosync's network.
public final class NetworkRules {

    private NetworkRules() {
    }

    public static List<Rule> all() {
        return List.of(
                new Net01LinkLimit(),
                new Net02SameLinksEverywhere(),
                new Net03OneFamilyPerLink(),
                new Net04AddressesUnique(),
                new Net05TwoLinks(),
                new Net06LinksApart(),
                new Net07TokenFitsGoal(),
                new Net08ConsensusAboveToken(),
                new Net09Latency(),
                new Net10TokenLimit(),
                new Net11Encryption(),
                new Net12LegacyTransport(),
                new Net13StaticAddresses(),
                new Net14OpenPorts(),
                new Net15NumbersOfCorosync(),
                new Net16AddressesInTheirNetwork(),
                new Net17LinksByTheirNumber(),
                new Net18TokenOutlastsPauses(),
                new Net19OneWordOnAddresses(),
                new Net20OptionsFit(),
                new Net21NodesMeet(),
                new Net22NetworksAreCarried(),
                new Net23DlmFitsTheLinks());
    }
}
