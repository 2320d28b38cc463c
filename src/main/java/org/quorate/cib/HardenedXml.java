package org.quorate.cib;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.util.StreamReaderDelegate;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;

/// Lets elements and attributes through and nothing else: no document type, no entities beyond XML's own, no namespaces,
/// within bounds. Comments, processing instructions and text are left out and counted, `<status>` is skipped unless it is wanted.
final class HardenedXml extends StreamReaderDelegate {

    static final int LONGEST_TEXT = 64 << 20;
    private static final int DEEPEST = 64;
    private static final int LONGEST_VALUE = 1 << 20;
    private static final String DOCTYPE = "<!DOCTYPE";
    private static final String ENDS_EARLY =
            "The text ends here, before the XML is complete. Import the complete output of 'cibadmin --query'";
    /// The sentences for the parser's error codes. It has no text of its own for the codes of namespaces, and appends their arguments.
    private static final Map<Pattern, String> BY_CODE = Map.of(
            Pattern.compile("#AttributeNotUnique\\?([^&]*)&(.*)"), "Attribute %2$s appears twice in element %1$s",
            Pattern.compile("#ElementPrefixUnbound\\?[^&]*&(.*)"), "Element %s has a namespace prefix, which is not valid in a CIB",
            Pattern.compile("#AttributePrefixUnbound\\?[^&]*&([^&]*)"), "Attribute %s has a namespace prefix, which is not valid in a CIB",
            Pattern.compile("^JAXP00010002"), "An element has too many attributes",
            Pattern.compile("^JAXP00010005"), "A name is longer than 1,000 characters");

    private static final Pattern START_OF_CIB = Pattern.compile("<(\\?xml|cib|configuration)\\b[^>]*");

    private final Input input;
    private int depth;
    private int comments;
    private int firstText;
    private int firstLine;
    private boolean statusSkipped;
    private boolean statusWanted;

    /// What is refused beyond what the parser refuses itself.
    private static final class Refused extends XMLStreamException {

        private static final long serialVersionUID = 1;

        Refused(String message, Location location) {
            super(message, location);
        }
    }

    /// The text, which notes whether the parser has tried to read beyond its end.
    private static final class Input extends StringReader {

        private final String text;
        private boolean isExhausted;
        private boolean isRootClosed;

        Input(String text) {
            super(text);
            this.text = text;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int count = super.read(buffer, offset, length);
            isExhausted |= count < 0;
            return count;
        }

        /// Replaces the parser's error if the text at its position shows a better cause.
        XMLStreamException explained(XMLStreamException error) {
            Location location = error.getLocation();
            if (location == null || location.getLineNumber() < 1) {
                return error;
            }
            String fromLine = text.lines().skip(location.getLineNumber() - 1L).collect(Collectors.joining("\n"));
            int column = location.getColumnNumber() - 1;
            if (fromLine.startsWith(DOCTYPE, column - DOCTYPE.length())) {
                return new Refused("An element contains a document type declaration (DOCTYPE), which is not valid in a CIB", location);
            }
            String before = fromLine.substring(0, Math.clamp(column + 1L, 0, fromLine.length()));
            Matcher start = START_OF_CIB.matcher(fromLine).region(Math.max(0, before.lastIndexOf('<')), fromLine.length());
            if (isRootClosed && start.lookingAt() && start.end() >= column) {
                return new Refused("A second CIB starts here. Save each CIB in its own file, with '>' instead of '>>'", location);
            }
            // the parser also looks ahead, for example to compare an end tag with a longer name
            return isExhausted && fromLine.indexOf('>', column) < 0 ? new Refused(ENDS_EARLY, location) : error;
        }
    }

    private HardenedXml(Input input) {
        this.input = input;
    }

    static HardenedXml of(String text) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        HardenedXml reader = new HardenedXml(new Input(text));
        try {
            reader.setParent(factory.createXMLStreamReader(reader.input));
        } catch (XMLStreamException malformed) {
            throw reader.input.explained(malformed);
        }
        if ("1.1".equals(reader.getVersion())) {
            throw new Refused("The file declares XML 1.1; a CIB must be XML 1.0", reader.getLocation());
        }
        return reader;
    }

    /// Lets `<status>` through as well.
    static HardenedXml withStatus(String text) throws XMLStreamException {
        HardenedXml reader = of(text);
        reader.statusWanted = true;
        return reader;
    }

    @Override
    public int nextTag() throws XMLStreamException {
        int event = next();
        while (event != START_ELEMENT && event != END_ELEMENT) {
            event = next();
        }
        return event;
    }

    @Override
    public int next() throws XMLStreamException {
        int event;
        do {
            firstLine = getLocation().getLineNumber();
            event = nextOfParser();
        } while (!passes(event));
        if (event == START_ELEMENT) {
            depth++;
            checkElement();
        } else if (event == END_ELEMENT) {
            depth--;
            input.isRootClosed = depth == 0;
        }
        return event;
    }

    private int nextOfParser() throws XMLStreamException {
        try {
            return super.next();
        } catch (XMLStreamException malformed) {
            throw input.explained(malformed);
        }
    }

    /// Whether the event is for the reader; if it begins something to be skipped, that is skipped.
    private boolean passes(int event) throws XMLStreamException {
        switch (event) {
            case DTD -> throw new Refused("A CIB cannot have a document type declaration (DOCTYPE). Remove it and any entities", getLocation());
            case ENTITY_REFERENCE -> throw new Refused("The entity " + getLocalName() + " is not supported", getLocation());
            case COMMENT, PROCESSING_INSTRUCTION -> comments++;
            case CHARACTERS, CDATA, SPACE -> noteText();
            case START_ELEMENT -> {
                if (depth == 1 && !statusWanted && getLocalName().equals("status")) {
                    statusSkipped |= skipElement() > 0;
                    return false;
                }
                return true;
            }
            default -> {
                return true;
            }
        }
        return false;
    }

    private void noteText() {
        if (firstText == 0 && !getText().isBlank()) {
            firstText = getLocation().getLineNumber();
        }
    }

    /// @return how many elements were in it
    private int skipElement() throws XMLStreamException {
        int open = 1;
        int inside = 0;
        while (open > 0) {
            int event = nextOfParser();
            inside += event == START_ELEMENT ? 1 : 0;
            open += event == START_ELEMENT ? 1 : event == END_ELEMENT ? -1 : 0;
            if (open > DEEPEST) {
                throw new Refused("Elements are nested more than %d deep".formatted(DEEPEST), getLocation());
            }
        }
        return inside;
    }

    private void checkElement() throws XMLStreamException {
        if (depth > DEEPEST) {
            throw new Refused("Elements are nested more than %d deep".formatted(DEEPEST), getLocation());
        }
        if (getNamespaceURI() != null || getNamespaceCount() > 0) {
            throw new Refused("Element " + getLocalName() + " uses an XML namespace, which is not valid in a CIB", getLocation());
        }
        for (int i = 0; i < getAttributeCount(); i++) {
            if (getAttributeNamespace(i) != null && !getAttributeNamespace(i).isEmpty()) {
                throw new Refused("Attribute " + getAttributeLocalName(i) + " uses an XML namespace, which is not valid in a CIB", getLocation());
            }
            if (getAttributeValue(i).length() > LONGEST_VALUE) {
                throw new Refused("Attribute %s of %s is longer than 1 MiB".formatted(getAttributeLocalName(i), getLocalName()), getLocation());
            }
        }
    }

    /// The line on which the current tag begins.
    int firstLine() {
        return firstLine;
    }

    int comments() {
        return comments;
    }

    /// The line of the first text between elements; 0: there is none.
    int firstText() {
        return firstText;
    }

    boolean statusSkipped() {
        return statusSkipped;
    }

    static UnusableFileException unusable(String file, XMLStreamException cause) {
        Location location = cause.getLocation();
        String said = sentence(cause.getMessage());
        return new UnusableFileException(file, List.of(new FileProblem(Severity.ERROR, location == null ? 0 : location.getLineNumber(),
                location == null ? 0 : location.getColumnNumber(), said.endsWith(".") ? said : said + ".")));
    }

    /// [XMLStreamException] puts the position in a line of its own before the message.
    private static String sentence(String message) {
        String plain = message.replaceFirst("^ParseError at .*\\nMessage: ", "");
        for (Map.Entry<Pattern, String> known : BY_CODE.entrySet()) {
            Matcher code = known.getKey().matcher(plain);
            if (code.find()) {
                return known.getValue().formatted(IntStream.rangeClosed(1, code.groupCount()).mapToObj(code::group).toArray());
            }
        }
        return plain.strip().replaceFirst("^JAXP\\d+: *", "");
    }
}
