package org.quorate.drawing;

import org.quorate.drawing.shape.Rgb;

/// Measures colours: the contrast ratio of WCAG 2, and distance and chroma in CIELAB.
public final class Contrast {

    private Contrast() {
    }

    public static double of(Rgb one, Rgb other) {
        return (Math.max(luminance(one), luminance(other)) + 0.05) / (Math.min(luminance(one), luminance(other)) + 0.05);
    }

    /// Returns the difference by CIE76. About 2 is just noticeable.
    public static double distance(Rgb one, Rgb other) {
        double[] first = lab(one);
        double[] second = lab(other);
        return Math.hypot(first[0] - second[0], Math.hypot(first[1] - second[1], first[2] - second[2]));
    }

    /// Returns the distance from the grey of the same lightness.
    public static double chroma(Rgb colour) {
        double[] lab = lab(colour);
        return Math.hypot(lab[1], lab[2]);
    }

    private static double[] lab(Rgb colour) {
        double red = linear(colour.red());
        double green = linear(colour.green());
        double blue = linear(colour.blue());
        double x = perceived((0.4124 * red + 0.3576 * green + 0.1805 * blue) / 0.9505);
        double y = perceived(luminance(colour));
        double z = perceived((0.0193 * red + 0.1192 * green + 0.9505 * blue) / 1.089);
        return new double[] {116 * y - 16, 500 * (x - y), 200 * (y - z)};
    }

    private static double perceived(double share) {
        return share > 0.008856 ? Math.cbrt(share) : 7.787 * share + 16 / 116.0;
    }

    private static double luminance(Rgb colour) {
        return 0.2126 * linear(colour.red()) + 0.7152 * linear(colour.green()) + 0.0722 * linear(colour.blue());
    }

    private static double linear(int channel) {
        double part = channel / 255.0;
        return part <= 0.04045 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4);
    }
}
