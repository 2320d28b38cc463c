package org.quorate.app.panel.status;

/// The entries of the status bar, in their order.
enum Step {

    QUORUM("Quorum", "status-quorum"), CABLES("Cables", "status-cables"), FENCING("Fencing", "status-fencing"),
    ADDRESSES("Addresses", "status-addresses"), GOALS("Goals", "status-goals"), FINDINGS("Findings", "status-problems");

    private final String title;
    private final String id;

    Step(String title, String id) {
        this.title = title;
        this.id = id;
    }

    String title() {
        return title;
    }

    String id() {
        return id;
    }
}
