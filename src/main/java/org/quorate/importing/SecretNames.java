package org.quorate.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.quorate.agents.Disclosure;
import org.quorate.agents.OptionList;
import org.quorate.agents.StoredValue;
import org.quorate.cib.SecretPlaceholder;
import org.quorate.cib.StoredValues;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterElement;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.Elements;
import org.quorate.model.Topology;

/// Prevents false drift where a design or an import has a secret, whose text cannot be compared.
final class SecretNames {

    private record Place(String owner, String name) {

        Place(StoredValue value) {
            this(value.owner(), value.name());
        }
    }

    private SecretNames() {
    }

    /// Gives imported values the secrets that the design has for them. A password that the import has kept on request stays.
    static ClusterElement kept(ClusterElement own, ClusterElement fresh) {
        return withOwn(fresh, own, SecretNames::isSecretInDesign);
    }

    static Cluster kept(Cluster own, Cluster fresh) {
        return withOwn(Topology.EMPTY.withCluster(fresh), Topology.EMPTY.withCluster(own), SecretNames::isSecretInDesign).cluster();
    }

    /// Puts the design's password in the place of each secret that the import has created.
    static Elements withKeptPasswords(Elements imported, Topology design) {
        List<ClusterElement> restored = new ArrayList<>();
        for (ClusterElement fresh : imported.of(ClusterElement.class).toList()) {
            design.find(fresh.id(), ClusterElement.class).filter(own -> !own.equals(fresh))
                    .ifPresent(own -> restored.add(withOwn(fresh, own, SecretNames::isSecretInImport)));
        }
        return imported.with(restored);
    }

    private static boolean isSecretInDesign(StoredValue fresh, String own) {
        return standsFor(own, fresh.text()) && Disclosure.passwords(fresh).isEmpty();
    }

    private static boolean isSecretInImport(StoredValue fresh, String own) {
        return !SecretPlaceholder.isIn(own) && standsFor(fresh.text(), own);
    }

    private static ClusterElement withOwn(ClusterElement fresh, ClusterElement own, BiPredicate<StoredValue, String> isSame) {
        Element renamed = own.name().equals(fresh.name()) ? own : (Element) Components.with((Record) own, "name", fresh.name());
        return withOwn(alone(fresh), alone(renamed), isSame).find(fresh.id(), ClusterElement.class).orElseThrow();
    }

    private static Topology alone(Element element) {
        return Topology.EMPTY.withElements(Elements.of(List.of(element)));
    }

    /// Of several values with one name, such as those in sets with rules, each of the design's is used once.
    private static Topology withOwn(Topology imported, Topology design, BiPredicate<StoredValue, String> isSame) {
        Map<Place, List<String>> unused = new HashMap<>();
        StoredValues.of(design).forEach(value -> unused.computeIfAbsent(new Place(value), _ -> new ArrayList<>()).add(value.text()));
        return StoredValues.changed(imported, fresh -> {
            List<String> candidates = unused.getOrDefault(new Place(fresh), new ArrayList<>());
            if (candidates.remove(fresh.text())) {
                return fresh.text();
            }
            Optional<String> own = candidates.stream().filter(text -> isSame.test(fresh, text)).findFirst();
            own.ifPresent(candidates::remove);
            return own.orElse(fresh.text());
        });
    }

    /// Whether a text with secrets becomes the other text if they are filled in. A secret among options stands for one of them.
    private static boolean standsFor(String withSecrets, String text) {
        if (!SecretPlaceholder.isIn(withSecrets) || text.isEmpty() || SecretPlaceholder.isKeptOutside(text)) {
            return false;
        }
        if (SecretPlaceholder.parse(withSecrets).isPresent()) {
            return true;
        }
        List<String> patterns = OptionList.words(withSecrets);
        List<String> words = OptionList.words(text);
        return patterns.size() == words.size()
                && IntStream.range(0, words.size()).allMatch(index -> SecretPlaceholder.covers(patterns.get(index), words.get(index)));
    }
}
