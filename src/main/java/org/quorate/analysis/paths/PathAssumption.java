package org.quorate.analysis.paths;

/// A gap in the cabling, across which a path is assumed to work.
///
/// @param subject the name of the endpoint, or the names of the two sites or switches
public record PathAssumption(Kind kind, String subject) {

    public enum Kind {
        NO_PORT("the ports of %s are not known"),
        NO_CLIENT_NETWORK("the network of the clients of %s is not known"),
        NO_SWITCH("the switch of %s is not known"),
        ROUTED("traffic to %s is routed over any working port"),
        NO_UPLINK("no uplink joins %s"),
        NO_SITE_LINK("no site link joins %s"),
        NOT_PLACED("the host of %s is not known"),
        NO_GATEWAY("the gateway of %s is not known");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        public String text(String subjects) {
            return text.formatted(subjects);
        }
    }

    public String text() {
        return kind.text(subject);
    }
}
