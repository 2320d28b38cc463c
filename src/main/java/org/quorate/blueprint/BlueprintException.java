package org.quorate.blueprint;

/// Reports a value or a blueprint from which no design can be created. The message is for users.
public final class BlueprintException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final String parameter;

    BlueprintException(String message) {
        this("", message);
    }

    BlueprintException(String parameter, String message) {
        super(message);
        this.parameter = parameter;
    }

    /// Returns the name of the parameter to correct; empty if the cause is elsewhere.
    public String parameter() {
        return parameter;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
