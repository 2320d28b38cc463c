package org.quorate.drawing.state;

import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Token;

/// How one thing stands at a moment of a what-if.
///
/// @param words what a tag says of it: "fenced by fence-node1 at 0:21"
/// @param brief what it says where those have no room: "fenced at 0:21"
/// @param least the same without a time
public record Standing(State state, String words, String brief, String least) {

    public Standing(State state, String words, String brief) {
        this(state, words, brief, brief);
    }

    public Standing(State state, String words) {
        this(state, words, words);
    }

    /// Whether it says the same of a thing as what was so before. What is out of work stays so, whatever else happens to it; what runs may run elsewhere.
    public boolean tellsTheSame(Standing before) {
        return switch (state) {
            case DEAD -> before.state == State.DEAD || before.state == State.LOST;
            case FENCED, UNFENCEABLE, BLOCKED, LOST, UNAVAILABLE -> before.state == state;
            case UNQUORATE, CUT_OFF, DEGRADED, RESTING, WAITING, STARTING, RECOVERED, MOVED -> before.equals(this);
        };
    }

    /// Each has its own sign, so that none is told by colour alone.
    public enum State {
        /// it does not work: it failed, or what it needs did
        DEAD(Icon.FAILED, Token.ERROR, Token.ERROR_SOFT),
        /// a lost node is known to be off
        FENCED(Icon.FENCED, Token.WARNING, Token.WARNING_SOFT),
        /// a lost node of which nobody can make sure that it is off
        UNFENCEABLE(Icon.ERROR, Token.ERROR, Token.ERROR_SOFT),
        /// a living node whose partition may not act
        UNQUORATE(Icon.QUORUM_DEVICE, Token.ERROR, Token.ERROR_SOFT),
        /// it lives, and others do not hear it
        CUT_OFF(Icon.WARNING, Token.WARNING, Token.WARNING_SOFT),
        /// it works, but one of its ports, supplies or links, or its BMC, has failed
        DEGRADED(Icon.ACCEPTED, Token.WARNING, Token.WARNING_SOFT),
        /// a node that was taken out of service on purpose
        RESTING(Icon.PAUSED, Token.WARNING, Token.WARNING_SOFT),
        /// it is stopped, and starts in a later step
        WAITING(Icon.WAITING, Token.WARNING, Token.WARNING_SOFT),
        /// on its way up
        STARTING(Icon.UNDER_WAY, Token.WARNING, Token.WARNING_SOFT),
        /// it runs again where it is drawn
        RECOVERED(Icon.RECOVERED, Token.RECOVER, Token.RECOVER_SOFT),
        /// it runs elsewhere
        MOVED(Icon.MOVED, Token.RECOVER, Token.RECOVER_SOFT),
        /// it may still run on a node that cannot be fenced, and so nowhere else
        BLOCKED(Icon.REFUSED, Token.ERROR, Token.ERROR_SOFT),
        /// it runs, but without its storage or its clients
        UNAVAILABLE(Icon.DISCONNECTED, Token.ERROR, Token.ERROR_SOFT),
        /// it runs nowhere
        LOST(Icon.STOPPED, Token.ERROR, Token.ERROR_SOFT);

        private final Icon icon;
        private final Token ink;
        private final Token ground;

        State(Icon icon, Token ink, Token ground) {
            this.icon = icon;
            this.ink = ink;
            this.ground = ground;
        }

        public Icon icon() {
            return icon;
        }

        public Token ink() {
            return ink;
        }

        public Token ground() {
            return ground;
        }

        /// Whether it is drawn as something that is out of work.
        public boolean isOut() {
            return switch (this) {
                case DEAD, FENCED, UNFENCEABLE, MOVED -> true;
                case UNQUORATE, CUT_OFF, DEGRADED, RESTING, WAITING, STARTING, RECOVERED, BLOCKED, LOST, UNAVAILABLE -> false;
            };
        }
    }
}
