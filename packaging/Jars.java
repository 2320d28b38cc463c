import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javafx.css.CssParser;
import javafx.css.PseudoClass;
import javafx.css.Stylesheet;

/// Writes jars anew for a quick start: not compressed, which a package does better for all of them together; and with no class in a
/// format before that of Java 8, since Java keeps none of these in its ahead-of-time cache; and without sealed packages, with which Java
/// does not start from a cache once the jars have been moved. The program's style sheets are added in the form that JavaFX need not parse,
/// and the native parts of JavaFX moved beside their jar, or it compares them with copies in the user's home at each start.
/// [PlainCode] and [PlainLambdas] write out what Java would make at each start. Left out are files that nothing here uses, the names
/// of local variables, and the line numbers of libraries.
///
/// `java -cp JAVAFX Jars.java PROGRAM LIBRARY...`
final class Jars {

    private static final Pattern NATIVE = Pattern.compile("[^/]+\\.(so|dylib)");
    /// pictures of the layout library's manual, encodings for reading Chinese, Japanese and Korean PDF files, and other looks
    private static final Pattern UNUSED = Pattern.compile("images/.*|org/apache/fontbox/cmap/(?!Identity)[^.]+"
            + "|atlantafx/base/theme/(nord|cupertino|dracula).*ss");
    private static final Pattern OWN_STYLES = Pattern.compile("org/quorate/app/.*\\.css");
    /// It is that of the classes as they were, and Java would refuse the new ones.
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");
    private static final Pattern UNREAD = Pattern.compile("(?i)Sealed|(Export|Import|Private)-Package|Include-Resource");

    private Jars() {
    }

    public static void main(String[] jars) throws IOException {
        URL[] all = new URL[jars.length];
        for (int i = 0; i < jars.length; i++) {
            all[i] = Path.of(jars[i]).toUri().toURL();
        }
        try (URLClassLoader loader = new URLClassLoader(all)) {
            ClassFile ofProgram = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL, ClassFile.DebugElementsOption.DROP_DEBUG,
                    ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
            ClassFile ofLibraries = ofProgram.withOptions(ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);
            for (String jar : jars) {
                if (isCompressed(jar)) {
                    renew(Path.of(jar), jar.equals(jars[0]) ? ofProgram : ofLibraries, jar.equals(jars[0]));
                }
            }
        }
    }

    /// What has been written anew is not.
    private static boolean isCompressed(String jar) throws IOException {
        try (ZipFile file = new ZipFile(jar)) {
            return file.stream().anyMatch(entry -> entry.getMethod() == ZipEntry.DEFLATED);
        }
    }

    private static void renew(Path jar, ClassFile format, boolean isProgram) throws IOException {
        FileTime time = Files.getLastModifiedTime(jar);
        Path fresh = jar.resolveSibling(jar.getFileName() + ".new");
        try (ZipFile old = new ZipFile(jar.toFile());
                OutputStream out = Files.newOutputStream(fresh);
                ZipOutputStream written = new ZipOutputStream(out)) {
            List<? extends ZipEntry> entries = old.stream().filter(entry -> !UNUSED.matcher(entry.getName()).matches())
                    .filter(entry -> !SIGNATURE.matcher(entry.getName()).matches())
                    .sorted(Comparator.comparing(entry -> !entry.getName().startsWith("META-INF"))).toList();
            PlainLambdas lambdas = new PlainLambdas(isProgram ? classes(old, format) : List.of());
            for (ZipEntry entry : entries) {
                byte[] content = old.getInputStream(entry).readAllBytes();
                if (NATIVE.matcher(entry.getName()).matches()) {
                    Files.write(jar.resolveSibling(entry.getName()), content);
                    continue;
                }
                if (entry.getName().endsWith(".class")) {
                    content = renewed(content, format, lambdas);
                } else if (entry.getName().equals("META-INF/MANIFEST.MF")) {
                    content = shortened(content);
                } else if (OWN_STYLES.matcher(entry.getName()).matches()) {
                    store(entry, entry.getName().replaceFirst("css$", "bss"), binary(content), written);
                }
                store(entry, entry.getName(), content, written);
            }
            for (Map.Entry<String, byte[]> made : lambdas.written(format).entrySet()) {
                store(entries.getFirst(), made.getKey(), made.getValue(), written);
            }
        }
        Files.move(fresh, jar, StandardCopyOption.REPLACE_EXISTING);
        Files.setLastModifiedTime(jar, time);
    }

    /// Java reads the manifest of each jar at each start. Most of it is digests of the classes as they were, and lists for OSGi.
    private static byte[] shortened(byte[] text) throws IOException {
        Manifest manifest = new Manifest(new ByteArrayInputStream(text));
        manifest.getEntries().clear();
        manifest.getMainAttributes().keySet().removeIf(name -> UNREAD.matcher(name.toString()).matches());
        manifest.getMainAttributes().putIfAbsent(Attributes.Name.MANIFEST_VERSION, "1.0");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        manifest.write(out);
        return out.toByteArray();
    }

    private static List<ClassModel> classes(ZipFile jar, ClassFile format) throws IOException {
        List<ClassModel> classes = new ArrayList<>();
        for (ZipEntry entry : jar.stream().filter(each -> each.getName().endsWith(".class")).toList()) {
            classes.add(format.parse(jar.getInputStream(entry).readAllBytes()));
        }
        return classes;
    }

    private static byte[] binary(byte[] styles) throws IOException {
        Path text = Files.createTempFile("styles", ".css");
        Path binary = Files.createTempFile("styles", ".bss");
        try {
            Files.write(text, styles);
            new CssParser().parse(text.toUri().toURL());
            sortPseudoClasses();
            Stylesheet.convertToBinary(text.toFile(), binary.toFile());
            return Files.readAllBytes(binary);
        } finally {
            Files.delete(text);
            Files.delete(binary);
        }
    }

    /// JavaFX keeps the pseudo-classes of the selectors that it has parsed in sets whose order changes from run to run, and writes them in
    /// that order. Sorted, they make the same bytes in each build.
    @SuppressWarnings("unchecked")
    private static void sortPseudoClasses() throws IOException {
        try {
            Field sets = Class.forName("com.sun.javafx.css.ImmutablePseudoClassSetsCache").getDeclaredField("CACHE");
            sets.setAccessible(true);
            ((Map<?, Set<PseudoClass>>) sets.get(null)).replaceAll(
                    (_, set) -> new LinkedHashSet<>(set.stream().sorted(Comparator.comparing(PseudoClass::getPseudoClassName)).toList()));
        } catch (ReflectiveOperationException changed) {
            throw new IOException("this JavaFX keeps its pseudo-classes in another place", changed);
        }
    }

    private static void store(ZipEntry old, String name, byte[] content, ZipOutputStream written) throws IOException {
        CRC32 sum = new CRC32();
        sum.update(content);
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(old.getTimeLocal());
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(sum.getValue());
        written.putNextEntry(entry);
        written.write(content);
        written.closeEntry();
    }

    private static byte[] renewed(byte[] content, ClassFile format, PlainLambdas lambdas) {
        ClassModel old = format.parse(content);
        try {
            ClassTransform atLeastJava8 = (fresh, part) -> fresh.with(
                    part instanceof ClassFileVersion && old.majorVersion() < ClassFile.JAVA_8_VERSION
                            ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : part);
            return format.transformClass(old, lambdas.in(old).andThen(new PlainCode(old)).andThen(atLeastJava8));
        } catch (IllegalArgumentException unresolved) {
            // it names a class of a library that is not there, so nothing here can use it
            return content;
        }
    }
}
