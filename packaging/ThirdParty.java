import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Writes the list of third-party works with their licence texts. Licence names come from the POMs, standard texts from SPDX's library on
/// the class path, and notices from the jars. `packaging/third-party` runs it.
final class ThirdParty {

    private static final Pattern NOTICE = Pattern.compile("(?i)(.*/)?([^/]*(licen[cs]e|notice)[^/]*(?<!\\.class)|about\\.html)");
    /// The home page replaces an address that has a placeholder.
    private static final String SOURCE = "/project/scm/url[not(contains(., '$'))] | /project/url[contains(../scm/url, '$')]";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final JsonNode data;
    private final StringBuilder works = new StringBuilder();
    /// Each distinct text, and its heading.
    private final Map<String, String> texts = new LinkedHashMap<>();

    private ThirdParty(JsonNode data) {
        this.data = data;
    }

    /// @param arguments the output file, and the class path of the libraries in the local Maven repository
    public static void main(String[] arguments) throws IOException {
        ThirdParty list = new ThirdParty(JSON.valueToTree(new Yaml().load(Files.readString(Path.of("packaging/licences.yaml")))));
        for (String jar : Stream.of(arguments[1].split(File.pathSeparator)).sorted().toList()) {
            list.addLibrary(Path.of(jar));
        }
        for (JsonNode other : list.data.get("others")) {
            list.addOther(other);
        }
        Files.writeString(Path.of(arguments[0]), list.document());
    }

    private void addLibrary(Path jar) throws IOException {
        Pom pom = Pom.of(jar);
        works.append("\n").append(jar.getFileName()).append("\n");
        line("Maven Central", pom.coordinates());
        pom.inherited(SOURCE).forEach(url -> line("Source", url));
        List<String> licences = pom.inherited("/project/licenses/license/name");
        if (licences.isEmpty()) {
            throw new IOException("The POM of " + jar.getFileName() + " names no licence.");
        }
        for (String licence : licences) {
            addLicence(licence);
        }
        JsonNode copyright = data.get("copyrights").get(pom.artifact());
        if (copyright != null) {
            line("Notice", copyright.asString());
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().filter(each -> NOTICE.matcher(each.getName()).matches()).toList()) {
                addText(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
    }

    private void addOther(JsonNode other) throws IOException {
        works.append("\n").append(other.get("work").asString()).append("\n");
        if (other.has("file")) {
            Path file = Path.of(other.get("file").asString());
            addText(file.getFileName().toString(), Files.readString(file));
        } else {
            addLicence(other.get("licence").asString());
        }
    }

    private void addLicence(String name) throws IOException {
        JsonNode ids = data.get("licences").get(name);
        if (ids == null) {
            throw new IOException("The licence \"" + name + "\" is unknown. Add it to packaging/licences.yaml.");
        }
        line("Licence", name);
        for (JsonNode id : ids) {
            try (InputStream in = ClassLoader.getSystemResourceAsStream("resources/stdlicenses/" + id.asString() + ".json")) {
                if (in == null) {
                    throw new IOException(id + " in packaging/licences.yaml is not an SPDX id.");
                }
                JsonNode spdx = JSON.readTree(in);
                addText(id.asString(), spdx.required(spdx.has("licenseExceptionText") ? "licenseExceptionText" : "licenseText").asString());
            }
        }
    }

    private void addText(String name, String text) {
        String heading = texts.computeIfAbsent(text.replace("\r\n", "\n").strip(), _ -> "[%d] %s".formatted(texts.size() + 1, name));
        line("Text", heading);
    }

    private void line(String label, String value) {
        works.append("    ").append(label).append(": ").append(value).append("\n");
    }

    private String document() {
        StringBuilder all = new StringBuilder("""
                Third-party works in Quorate

                The libraries are the unmodified files from Maven Central. The numbered texts follow the list.
                """).append(works);
        texts.forEach((text, heading) -> all.append("\n\n").append("=".repeat(100)).append("\n" + heading + "\n\n" + text + "\n"));
        return all.toString();
    }

    /// A POM in the local Maven repository, at `GROUP/ARTIFACT/VERSION`.
    private record Pom(Path folder) {

        static Pom of(Path jar) {
            return new Pom(jar.getParent());
        }

        String artifact() {
            return folder.getParent().getFileName().toString();
        }

        String coordinates() throws IOException {
            return group() + ":" + artifact() + ":" + folder.getFileName();
        }

        /// The values of this POM, or else of the nearest parent that has any.
        List<String> inherited(String path) throws IOException {
            List<String> own = values(path);
            return !own.isEmpty() || values("/project/parent").isEmpty() ? own : parent().inherited(path);
        }

        private String group() throws IOException {
            return values("/project/groupId | /project/parent[not(../groupId)]/groupId").getFirst();
        }

        private Pom parent() throws IOException {
            Path repository = folder.resolve("../".repeat(group().split("\\.").length + 2)).normalize();
            return new Pom(repository.resolve(values("/project/parent/groupId").getFirst().replace('.', '/'),
                    values("/project/parent/artifactId").getFirst(), values("/project/parent/version").getFirst()));
        }

        private List<String> values(String path) throws IOException {
            File file = folder.resolve(artifact() + "-" + folder.getFileName() + ".pom").toFile();
            try {
                Node pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file);
                List<String> values = new ArrayList<>();
                XPathFactory.newInstance().newXPath().evaluateExpression(path, pom, XPathNodes.class)
                        .forEach(node -> values.add(node.getTextContent().strip()));
                return values;
            } catch (ParserConfigurationException | SAXException | XPathExpressionException failed) {
                throw new IOException(file + " cannot be read.", failed);
            }
        }
    }
}
