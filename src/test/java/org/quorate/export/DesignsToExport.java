package org.quorate.export;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.ProofSize;
import org.quorate.RandomShop;
import org.quorate.cib.XmlText;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Design;
import org.quorate.simulate.schedule.RandomCluster;

/// What each dialect is proven with: all samples, the examples that Pacemaker 2.1 reads, and a hundred random designs.
public final class DesignsToExport {

    /// for `@MethodSource`
    public static final String ALL = "org.quorate.export.DesignsToExport#names";

    /// has mistakes on purpose, some of which pcs refuses
    public static final String FAULTY = "samples/review-me";

    private DesignsToExport() {
    }

    /// `-Dquorate.designs=PATTERN` takes some of them.
    public static Stream<String> names() throws IOException {
        Stream<String> samples = files(Path.of("samples")).filter(name -> !name.endsWith(".csv"));
        Stream<String> examples = files(Path.of("src/test/resources/cib-examples")).filter(name -> name.matches(".*/(0\\d|10)-.*\\.xml"));
        Stream<String> random = IntStream.rangeClosed(1, 50).boxed().flatMap(seed -> Stream.of("shop-" + seed, "cluster-" + seed));
        List<String> selected = Stream.of(samples, examples, random).flatMap(names -> names)
                .filter(name -> name.matches(System.getProperty("quorate.designs", ".*"))).toList();
        return ProofSize.CURRENT.sample(selected).stream();
    }

    public static Design named(String name) throws IOException, UnusableFileException {
        if (name.matches("(shop|cluster)-\\d+")) {
            long seed = Long.parseLong(name.substring(name.indexOf('-') + 1));
            return name.startsWith("shop") ? RandomShop.of(seed) : cluster(seed);
        }
        Path path = Path.of(name);
        if (name.endsWith(".yaml")) {
            return DesignFile.read(path).design();
        }
        List<NamedText> texts = new ArrayList<>();
        for (String file : Files.isDirectory(path) ? files(path).toList() : List.of(name)) {
            texts.add(new NamedText(file, Files.readString(Path.of(file))));
        }
        return Importer.read(texts, true).design();
    }

    /// with the parameter that pcs requires of a virtual machine, and the scheduler does not
    private static Design cluster(long seed) throws UnusableFileException {
        String cib = XmlText.of(new RandomCluster(seed).cib()).replaceAll("<primitive id=\"(\\w+)\"[^>]*\"VirtualDomain\">",
                "$0<instance_attributes id=\"$1-p\"><nvpair id=\"$1-c\" name=\"config\" value=\"/etc/$1.xml\"/></instance_attributes>");
        return Importer.read(List.of(new NamedText("cib.xml", cib)), true).design();
    }

    private static Stream<String> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(Path::toString).sorted().toList().stream();
        }
    }
}
