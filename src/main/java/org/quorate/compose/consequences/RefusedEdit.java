package org.quorate.compose.consequences;

/// An edit cannot be made together with its consequences. The message tells the user why, and what to do.
public final class RefusedEdit extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    RefusedEdit(String reason) {
        super(reason);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
