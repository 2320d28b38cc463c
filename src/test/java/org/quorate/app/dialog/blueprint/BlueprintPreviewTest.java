package org.quorate.app.dialog.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.blueprint.Blueprint;
import org.quorate.blueprint.Blueprints;
import org.quorate.blueprint.Combination;
import org.quorate.finding.Severity;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class BlueprintPreviewTest {

    @Test
    void slipsComeFirst(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("shop.yaml"), """
                blueprint: workload
                parameters: [{name: cache, default: yes}]
                outside: [{if: $(cache), do: Fill the cache.}]
                """);
        Blueprints all = Blueprints.load(List.of(folder));
        Combination shop = all.combine(all.named(Blueprint.Kind.WORKLOAD, "shop"), Optional.empty());
        BlueprintRequest request = new BlueprintRequest(shop, Map.of("cache", "never"), Optional.empty());

        BlueprintPreview.Line first = BlueprintPreview.of(request, new Checker(RuleCatalogue.standard())).lines().getFirst();

        assertThat(first.severity()).contains(Severity.WARNING);
        assertThat(first.text()).contains("shop.yaml:3:", "never");
    }
}
