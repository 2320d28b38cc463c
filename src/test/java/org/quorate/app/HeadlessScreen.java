package org.quorate.app;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.invoke.MethodHandles;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// Stops JavaFX's headless platform from copying each finished frame to its simulated screen, before any test loads that platform.
///
/// The copy allocates a buffer for each pixel, which is half the CPU time of a window test. It also throws if a window reaches beyond the
/// screen. No desktop runs that code, and JavaFX has no option for it. Frames are still rendered: read their pixels with a snapshot,
/// because a robot's screen capture is blank.
public final class HeadlessScreen implements LauncherSessionListener {

    private static final Set<String> SCREEN_WRITERS = Set.of("blit", "clearRect");
    private static final AtomicBoolean IS_REPLACED = new AtomicBoolean();

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        if ("Headless".equals(System.getProperty("glass.platform")) && !IS_REPLACED.getAndSet(true)) {
            try {
                replaceWindowClass();
            } catch (IOException | ReflectiveOperationException changed) {
                throw new IllegalStateException("JavaFX's headless platform has changed. Adapt or delete HeadlessScreen.", changed);
            }
        }
    }

    private static void replaceWindowClass() throws IOException, ReflectiveOperationException {
        Class<?> neighbour = Class.forName("com.sun.glass.ui.headless.HeadlessTimer", false, HeadlessScreen.class.getClassLoader());
        try (InputStream original = neighbour.getResourceAsStream("HeadlessWindow.class")) {
            ClassFile classFiles = ClassFile.of();
            byte[] replacement = classFiles.transformClass(classFiles.parse(original.readAllBytes()), HeadlessScreen::emptyScreenWriter);
            MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup()).defineClass(replacement);
        }
    }

    private static void emptyScreenWriter(ClassBuilder builder, ClassElement element) {
        if (element instanceof MethodModel method && SCREEN_WRITERS.contains(method.methodName().stringValue())) {
            builder.withMethodBody(method.methodName(), method.methodType(), method.flags().flagsMask(), CodeBuilder::return_);
        } else {
            builder.with(element);
        }
    }
}
