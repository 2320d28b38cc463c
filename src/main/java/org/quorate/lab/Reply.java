package org.quorate.lab;

/// The answer to an agent's call.
sealed interface Reply {

    Reply SUCCESS = new Exit(0, "");
    Reply ERROR = new Exit(1, "");

    /// The agent calls again after this time.
    record Wait(long millis) implements Reply {}

    record Exit(int code, String output) implements Reply {}
}
