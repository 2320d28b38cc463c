package org.quorate.app.task;

import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/// Whether the last result of some background work may still be shown. The best case is first.
public enum Freshness {
    /// The result is that of the present input.
    CURRENT,
    /// A newer result is still to come.
    PENDING,
    /// The present design has no result yet. What was shown last belongs to another design.
    ABSENT;

    /// For something that needs no background work.
    public static ObservableValue<Freshness> always() {
        return new ReadOnlyObjectWrapper<>(CURRENT).getReadOnlyProperty();
    }

    /// For something that shows two results.
    public static ObservableValue<Freshness> worse(ObservableValue<Freshness> first, ObservableValue<Freshness> second) {
        return first.flatMap(one -> second.map(one::worse));
    }

    /// For a result that only adds to what is shown.
    public Freshness atWorstPending() {
        return this == ABSENT ? PENDING : this;
    }

    private Freshness worse(Freshness other) {
        return compareTo(other) < 0 ? other : this;
    }
}
