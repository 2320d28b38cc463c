package org.quorate.drawing.shape;

/// An opaque colour.
///
/// @param value `0xRRGGBB`
public record Rgb(int value) {

    public int red() {
        return value >> 16 & 0xFF;
    }

    public int green() {
        return value >> 8 & 0xFF;
    }

    public int blue() {
        return value & 0xFF;
    }

    /// `#RRGGBB`
    public String hex() {
        return "#%06X".formatted(value);
    }

    /// This colour with a share of itself over another one: what translucent paint would give, without translucency.
    ///
    /// @param share 0 (only the ground) to 1 (only this)
    public Rgb over(Rgb ground, double share) {
        return new Rgb(mix(red(), ground.red(), share) << 16 | mix(green(), ground.green(), share) << 8 | mix(blue(), ground.blue(), share));
    }

    private static int mix(int top, int ground, double share) {
        return (int) Math.round(top * share + ground * (1 - share));
    }
}
