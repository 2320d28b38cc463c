package org.quorate.app.action;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The actions of one window: each [Command] bound to what it does.
public final class Actions {

    private final Map<Command, Action> bound = new EnumMap<>(Command.class);
    private final Map<Command, List<Map.Entry<BooleanSupplier, Handler>>> replacements = new EnumMap<>(Command.class);
    private final Keys keys;
    private final Map<Object, Predicate<Command>> limits = new HashMap<>();
    private Predicate<Command> preparation = _ -> true;

    public Actions(Keys keys) {
        this.keys = keys;
    }

    /// @throws IllegalStateException if the command is bound already
    public void bind(Command command, Handler handler) {
        if (bound.containsKey(command)) {
            throw new IllegalStateException(command + " is bound already");
        }
        bound.put(command, new Action(command, replaceable(command, handler), () -> limits.values().stream().allMatch(limit -> limit.test(command)),
                () -> preparation.test(command), this::refresh, keys.observe(command)));
    }

    /// Gives a command another handler while a condition holds, for example in one view.
    public void replaceWhile(BooleanSupplier condition, Command command, Handler handler) {
        replacements.computeIfAbsent(command, _ -> new ArrayList<>()).add(Map.entry(condition, handler));
    }

    private Handler replaceable(Command command, Handler usual) {
        Supplier<Handler> now = () -> replacements.getOrDefault(command, List.of()).stream().filter(each -> each.getKey().getAsBoolean())
                .map(Map.Entry::getValue).findFirst().orElse(usual);
        return new Handler(() -> now.get().run().run(), () -> now.get().enabled().getAsBoolean(), () -> now.get().text().get(),
                usual.on().map(_ -> () -> now.get().on().map(BooleanSupplier::getAsBoolean).orElse(false)));
    }

    public void bind(Command command, Runnable run) {
        bind(command, Handler.always(run));
    }

    public Optional<Action> find(Command command) {
        return Optional.ofNullable(bound.get(command));
    }

    /// @throws NullPointerException if the command is not bound
    public Action get(Command command) {
        return Objects.requireNonNull(bound.get(command), () -> command + " is not bound");
    }

    public void run(Command command) {
        get(command).run();
    }

    /// Those that are bound, in the order of [Command].
    public Collection<Action> all() {
        return bound.values();
    }

    /// Switches off all commands but some, until the same owner allows others. What one owner switches off no other one switches on.
    public void allow(Object owner, Predicate<Command> some) {
        limits.put(owner, some);
        refresh();
    }

    /// @param first is done before each command, and says whether the command is still to run
    public void prepareWith(Predicate<Command> first) {
        preparation = first;
    }

    /// Asks all handlers anew for text and state.
    public void refresh() {
        bound.values().forEach(Action::refresh);
    }
}
