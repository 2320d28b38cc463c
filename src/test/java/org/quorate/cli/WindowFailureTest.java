package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.cli.WindowFailure.Lack;
import org.quorate.platform.OperatingSystem;

class WindowFailureTest {

    private static Exception thrownBy(String className) {
        Exception cause = new UnsupportedOperationException();
        cause.setStackTrace(new StackTraceElement[] {new StackTraceElement(className, "<init>", null, 1)});
        return new RuntimeException(cause);
    }

    @Test
    void theEnvironmentDecidesWhyTheToolkitFailed() {
        Exception failure = thrownBy("com.sun.glass.ui.gtk.GtkApplication");

        assertThat(WindowFailure.lack(failure, OperatingSystem.LINUX, false, () -> true)).contains(Lack.DISPLAY);
        assertThat(WindowFailure.lack(failure, OperatingSystem.LINUX, true, () -> true)).contains(Lack.USABLE_DISPLAY);
        assertThat(WindowFailure.lack(failure, OperatingSystem.LINUX, true, () -> false)).contains(Lack.LIBRARY);
        assertThat(WindowFailure.lack(new RuntimeException(new UnsatisfiedLinkError()), OperatingSystem.LINUX, true, () -> true))
                .contains(Lack.LIBRARY);
    }

    @Test
    void onlyLinuxNeedsGtk() {
        assertThat(WindowFailure.lack(new UnsatisfiedLinkError(), OperatingSystem.WINDOWS, false, () -> false))
                .contains(Lack.BUNDLED_LIBRARY);
    }

    @Test
    void anyOtherFailureIsADefectWhateverItsMessage() {
        assertThat(WindowFailure.lack(thrownBy("java.util.AbstractList"), OperatingSystem.LINUX, false, () -> false)).isEmpty();
        assertThat(WindowFailure.lack(new IllegalStateException("DISPLAY, GTK"), OperatingSystem.LINUX, false, () -> false)).isEmpty();
    }
}
