package org.quorate.analysis.domains;

import java.util.Set;
import org.quorate.model.ElementId;
import org.quorate.model.Term;
import org.quorate.text.Titles;

/// Something whose failure takes other things along.
///
/// @param element  the site, rack, feed, PDU, switch, storage or host
/// @param machines the hosts and virtual machines that die with it, in document order
public record FailureDomain(ElementId element, String name, Kind kind, Set<ElementId> machines) {

    /// From the largest to the smallest.
    public enum Kind {
        SITE(Term.SITE.one()), RACK(Term.RACK.one()), FEED(Term.POWER_FEED.one()), PDU(Term.PDU.one()), NETWORK(Term.NETWORK.one()), SWITCH(Term.SWITCH.one()),
        STORAGE("storage"), HOST(Term.HOST.one()), SITE_LINK("site link");

        private final String term;

        Kind(String term) {
            this.term = term;
        }

        public String term() {
            return term;
        }
    }

    /// `rack A1`, but `rack-a`
    @Override
    public String toString() {
        return Titles.brief(kind.term(), name);
    }
}
