package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.export.svg.LanePages;
import org.quorate.layout.services.ServiceDesigns;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class ServicesSectionTest {

    private static List<LanePages.Strip> lanes(Designs designs) {
        return new LanePages(designs.design(), designs.facts()).lanes(900, 1100);
    }

    @Test
    void aLongLaneContinuesInFurtherPartsThatFitAPage() {
        Designs designs = Designs.cluster().nodes(2).fenceEach();
        String[] names = IntStream.range(0, 9).mapToObj(i -> "step" + i).toArray(String[]::new);
        Stream.of(names).forEach(designs::resource);
        ServiceDesigns.chain(designs, names);

        List<LanePages.Part> parts = lanes(designs).getFirst().parts();

        assertThat(parts).hasSize(3).allMatch(part -> part.width() <= 900);
        assertThat(names).allMatch(name -> parts.stream().filter(part -> part.svg().contains(">" + name + "<")).count() == 1);
    }

    @Test
    void theReportListsTheMembersOfAFold() {
        Design design = Designs.cluster().nodes(2).fenceEach().resource("web1").resource("web2").resource("shop").design();
        StringBuilder html = new StringBuilder();
        ServicesSection.of(Review.of(design, "", Optional.empty(), new Checker(RuleCatalogue.standard()))).forEach(part -> part.write(
                html));

        assertThat(html).contains("<svg class=\"lane\"", "web1, web2, shop");
    }
}
