package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.NetworkBoxes;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Topology;

/// Gives each network a colour: the usual one for its purpose if that is free, else another. From the ninth network on, colours repeat.
/// A picture without port labels has none of these colours.
public final class NetworkColours {

    private static final List<Token> ALL = List.of(Token.NET_BLUE, Token.NET_VIOLET, Token.NET_TEAL, Token.NET_ORANGE, Token.NET_BROWN,
            Token.NET_OLIVE, Token.NET_CYAN, Token.NET_SLATE);

    private final Map<ElementId, Token> colours = new HashMap<>();

    private final boolean areShown;

    public NetworkColours(Topology topology) {
        this(topology, true);
    }

    NetworkColours(Topology topology, boolean areShown) {
        this.areShown = areShown;
        List<Token> unused = new ArrayList<>(ALL);
        List<Network> networks = NetworkBoxes.inOrder(topology);
        for (Network network : networks) {
            usual(network.purpose()).stream().filter(unused::contains).findFirst().ifPresent(colour -> {
                unused.remove(colour);
                colours.put(network.id(), colour);
            });
        }
        for (Network network : networks) {
            if (!colours.containsKey(network.id())) {
                colours.put(network.id(), unused.isEmpty() ? ALL.get(colours.size() % ALL.size()) : unused.removeLast());
            }
        }
    }

    private static List<Token> usual(Network.Purpose purpose) {
        return switch (purpose) {
            case CLUSTER -> List.of(Token.NET_BLUE, Token.NET_VIOLET);
            case SERVICE -> List.of(Token.NET_TEAL, Token.NET_CYAN);
            case MANAGEMENT -> List.of(Token.NET_ORANGE);
            case STORAGE -> List.of(Token.NET_OLIVE, Token.NET_BROWN);
        };
    }

    /// Returns a neutral colour for no network.
    public Token of(Optional<ElementId> network) {
        return areShown ? network.map(colours::get).orElse(Token.TRUNK) : Token.MUTED;
    }

    public boolean areShown() {
        return areShown;
    }

    /// Returns the colour of a line or port that carries some networks.
    public Token ofLine(List<ElementId> networks) {
        return areShown ? ofAll(networks) : Token.CABLE;
    }

    /// Returns the colour that some networks have in common, or else a neutral one.
    public Token ofAll(List<ElementId> networks) {
        return of(networks.stream().distinct().count() == 1 ? Optional.of(networks.getFirst()) : Optional.empty());
    }

    public static boolean isOfNetwork(Token token) {
        return ALL.contains(token);
    }
}
