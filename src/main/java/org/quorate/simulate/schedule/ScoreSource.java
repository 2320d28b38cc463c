package org.quorate.simulate.schedule;

/// The columns of a score table.
public enum ScoreSource {
    LOCATION("Location"), COLOCATION("Colocation"), STICKINESS("Stickiness"), PROMOTION("Promotion"), HEALTH("Health"),
    FAILURES("Failures"), OTHER("Other");

    private final String title;

    ScoreSource(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
