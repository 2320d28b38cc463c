import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/// Replaces the Markdown files below a folder by pages for a browser, a README by `index.html`: `java -cp COMMONMARK WebPages.java FOLDER`
final class WebPages {

    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>%s</title>
            <style>
            :root { color-scheme: light dark }
            body { font: 16px/1.5 system-ui, sans-serif; max-width: 56em; margin: 2em auto; padding: 0 1em }
            img { max-width: 100%% }
            pre { background: #8882; padding: .8em; overflow-x: auto }
            code { font-size: .9em }
            table { border-collapse: collapse; margin: 1em 0 }
            th, td { border-bottom: 1px solid #8886; padding: .3em 1em .3em 0; vertical-align: top }
            th:not([align]) { text-align: left }
            </style>
            <nav><a href="%s">Quorate manual</a></nav>
            %s</html>
            """;

    private WebPages() {
    }

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".md")).toList()) {
                Path front = file.getParent().relativize(folder.resolve("docs/index.html"));
                Files.writeString(Path.of(renamed(file.toString())), page(Files.readString(file), front));
                Files.delete(file);
            }
        }
    }

    private static String page(String markdown, Path front) {
        Node text = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
        text.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                if (!link.getDestination().contains("://")) {
                    link.setDestination(renamed(link.getDestination()));
                }
            }
        });
        HtmlRenderer html = HtmlRenderer.builder().extensions(EXTENSIONS).build();
        return PAGE.formatted(html.render(text.getFirstChild()).replaceAll("<[^>]*>", "").strip(), front, html.render(text));
    }

    private static String renamed(String path) {
        return path.replaceFirst("README\\.md(?=$|#)", "index.md").replaceFirst("\\.md(?=$|#)", ".html");
    }
}
