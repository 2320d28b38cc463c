package org.quorate.drawing;

import org.quorate.drawing.shape.Rgb;

/// The contrast ratio of WCAG 2.
public final class Contrast {

    private Contrast() {
    }

    public static double of(Rgb one, Rgb other) {
        return (Math.max(luminance(one), luminance(other)) + 0.05) / (Math.min(luminance(one), luminance(other)) + 0.05);
    }

    private static double luminance(Rgb colour) {
        return 0.2126 * linear(colour.red()) + 0.7152 * linear(colour.green()) + 0.0722 * linear(colour.blue());
    }

    private static double linear(int channel) {
        double part = channel / 255.0;
        return part <= 0.04045 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4);
    }
}
