package org.quorate.app;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Gives tests the real designer window as a parameter of type [TestWindow]. Each test class has its own, so the order of
/// classes does not matter, and each test finds it with an empty design. A test fails when an exception reached the JavaFX thread; what
/// the window showed when a test failed is in `target/failed-windows`.
public final class WindowExtension
        implements ParameterResolver, BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(WindowExtension.class);
    private static final Path PICTURES = Path.of("target", "failed-windows");

    private final UncaughtExceptions exceptions = new UncaughtExceptions();

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestWindow.class;
    }

    @Override
    public TestWindow resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return window(context);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        window(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        TestWindow window = window(context);
        exceptions.watch();
        window.begin();
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        List<Throwable> uncaught = exceptions.stop();
        if (context.getExecutionException().isPresent() || !uncaught.isEmpty()) {
            window(context).picture(PICTURES
                    .resolve(context.getRequiredTestClass().getSimpleName() + "." + context.getRequiredTestMethod().getName() + ".png"));
        }
        if (!uncaught.isEmpty()) {
            AssertionError failure = new AssertionError("an exception reached the JavaFX thread", uncaught.getFirst());
            uncaught.stream().skip(1).forEach(failure::addSuppressed);
            throw failure;
        }
    }

    /// Other tests look for what they need in all windows that show.
    @Override
    public void afterAll(ExtensionContext context) {
        window(context).leave();
    }

    private static TestWindow window(ExtensionContext context) {
        return context.getStore(NAMESPACE).getOrComputeIfAbsent(TestWindow.class, _ -> TestWindow.create(), TestWindow.class);
    }
}
